package org.gridspace.grid.upload;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.gridspace.code.ClassFile;
import org.gridspace.code.ClassShippingRules;
import org.gridspace.code.ResourceReferences;
import org.gridspace.graph.ClassCache;

/**
 * The package prefixes and resource names that distinguish the program's own files from library files and unrelated
 * files. Immutable.
 *
 * @param projects the {@linkplain ClassShippingRules#projectOf projects} of the task's class and of the main class
 * @param resourceNames the names of the resources that the task's class loads
 */
public record OwnFileCriteria(SortedSet<String> projects, SortedSet<String> resourceNames) {
    /** The identity of a program whose files need not be told apart. */
    public static final OwnFileCriteria UNKNOWN =
            new OwnFileCriteria(Collections.emptySortedSet(), Collections.emptySortedSet());

    private static final Pattern MAIN_CLASS = Pattern.compile("[\\w$]+(\\.[\\w$]+)*");

    private static final ClassValue<OwnFileCriteria> BY_TASK_CLASS =
            new ClassCache<>(task -> create(task.isHidden() ? task.getNestHost() : task));

    /** Returns the identity of the program that has a task of the given class. */
    public static OwnFileCriteria of(Class<?> task) {
        return BY_TASK_CLASS.get(task);
    }

    private static OwnFileCriteria create(Class<?> task) {
        SortedSet<String> projects = new TreeSet<>(Set.of(ClassShippingRules.projectOf(task.getName())));
        String main = mainClass();
        if (!main.startsWith("org.gridspace.")) {
            projects.add(ClassShippingRules.projectOf(main));
        }
        SortedSet<String> names = new TreeSet<>();
        for (Class<?> each : List.of(task, task.getNestHost())) {
            ClassFile file = ClassFile.of(each);
            ResourceReferences references = file == null ? null : ResourceReferences.of(file.bytes());
            if (references != null) {
                names.addAll(references.likely());
            }
        }
        return new OwnFileCriteria(
                Collections.unmodifiableSortedSet(projects), Collections.unmodifiableSortedSet(names));
    }

    /** Returns the name of this process's main class, or an empty string if it is unknown. */
    private static String mainClass() {
        String command = System.getProperty("sun.java.command", "");
        String classPath = System.getProperty("java.class.path", "");
        if (!classPath.isEmpty() && (command + " ").startsWith(classPath + " ")) { // java -jar
            try (var jar = new JarFile(classPath)) {
                Manifest manifest = jar.getManifest();
                Attributes all = manifest == null ? new Attributes() : manifest.getMainAttributes();
                Object main = all.getOrDefault(Attributes.Name.MAIN_CLASS, "");
                return all.getOrDefault(new Attributes.Name("Start-Class"), main)
                        .toString();
            } catch (IOException notAJar) {
                return "";
            }
        }
        String first = command.split(" ", 2)[0];
        String name = first.substring(first.indexOf('/') + 1); // a module's name may come first
        return MAIN_CLASS.matcher(name).matches() ? name : "";
    }

    /** Returns whether a project is the program. No library uses the unnamed package. */
    boolean owns(String project) {
        return project.isEmpty() || projects.contains(project);
    }
}
