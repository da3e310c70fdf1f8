package org.gridspace.sandbox.runtime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gridspace.travel.RewrittenClasses;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.jspecify.annotations.Nullable;

/**
 * Merges the classes in the jars of one job, so that one process can run all its tasks. A further jar is accepted only
 * if its tasks, and those of the earlier jars, find their static fields as they would in a process of their own.
 * Thread-safe.
 */
final class JobClassFiles {
    private static final String SUFFIX = ".class";

    private final JobJar first;
    private final List<RewrittenClasses> lists = new ArrayList<>(); // guarded by this, as are the next fields
    private final Map<String, ClassFile> files = new HashMap<>();
    private final Set<String> loaded = new HashSet<>();
    private final Set<String> stripped = new HashSet<>();

    /** The rewritten classes that have chosen their original initializer. */
    private final Set<String> initialized = new HashSet<>();

    /** @param form null if the class is not rewritten */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record ClassFile(byte[] bytes, RewrittenClasses.@Nullable Form form) {
        String originalHash() {
            return form == null ? JobJar.hexOfSha256(bytes) : form.originalHash();
        }
    }

    JobClassFiles(JobJar first) {
        this.first = first;
        byte[] list = first.entry(RewrittenClasses.FILE);
        merge(first, RewrittenClasses.decode(list == null ? new byte[0] : list));
    }

    /** Adds the classes of another jar, or returns false if the jar needs a process of its own. */
    synchronized boolean add(JobJar jar) {
        byte[] encoded = jar.entry(RewrittenClasses.FILE);
        if (encoded == null
                || first.entry(RewrittenClasses.FILE) == null
                || !hasSettingsOf(first, jar)
                || !hasSettingsOf(jar, first)) {
            return false;
        }
        RewrittenClasses list = RewrittenClasses.decode(encoded);
        for (RewrittenClasses earlier : lists) {
            if (stripsNeededClass(list, earlier) || stripsNeededClass(earlier, list)) {
                return false;
            }
        }
        for (Map.Entry<String, ClassFile> each : classesOf(jar, list).entrySet()) {
            if (!fits(each.getKey(), each.getValue())) {
                return false;
            }
        }
        merge(jar, list);
        return true;
    }

    /** Compares the entries that do not depend on a task's classes: the class path, resources and options. */
    private static boolean hasSettingsOf(JobJar jar, JobJar other) {
        for (String name : other.names()) {
            boolean isOfTask = name.endsWith(SUFFIX)
                    || name.equals(TaskCodeClasses.FILE)
                    || name.equals(RewrittenClasses.FILE)
                    || name.startsWith(RewrittenClasses.INITIALIZE);
            if (!isOfTask && !Arrays.equals(jar.entry(name), other.entry(name))) {
                return false;
            }
        }
        return true;
    }

    private boolean stripsNeededClass(RewrittenClasses list, RewrittenClasses other) {
        for (String name : list.forms().keySet()) {
            if (list.strips(name) && other.needsInitializer(name) && !initialized.contains(name)) {
                return true;
            }
        }
        return false;
    }

    private boolean fits(String name, ClassFile file) {
        ClassFile known = files.get(name);
        if (known != null && !known.originalHash().equals(file.originalHash())) {
            return false; // redefined, as in JShell
        } else if (file.form == null || !file.form.isStripped() || !loaded.contains(name) && !stripped.contains(name)) {
            return true;
        }
        return known != null
                && known.form != null
                && (initialized.contains(name) || known.form.strippedHash().equals(file.form.strippedHash()));
    }

    private void merge(JobJar jar, RewrittenClasses list) {
        lists.add(list);
        for (Map.Entry<String, ClassFile> each : classesOf(jar, list).entrySet()) {
            String name = each.getKey();
            if (!loaded.contains(name)
                    && !stripped.contains(name)
                    && (each.getValue().form != null || !files.containsKey(name))) {
                files.put(name, each.getValue());
            }
            if (list.strips(name)) {
                stripped.add(name);
            }
        }
    }

    private static Map<String, ClassFile> classesOf(JobJar jar, RewrittenClasses list) {
        Map<String, ClassFile> classes = new HashMap<>();
        for (String path : jar.names()) {
            if (path.endsWith(SUFFIX)) {
                String name = nameOf(path);
                classes.put(
                        name,
                        new ClassFile(
                                Objects.requireNonNull(jar.entry(path)),
                                list.forms().get(name)));
            }
        }
        return classes;
    }

    private static String nameOf(String path) {
        return path.substring(0, path.length() - SUFFIX.length());
    }

    /** Records that a class is being loaded. Returns its file, or null if the class path has to supply it. */
    synchronized byte @Nullable [] load(String path) {
        loaded.add(nameOf(path));
        return entry(path);
    }

    /** Returns the content of a class file or resource, or null if no jar has it. */
    synchronized byte @Nullable [] entry(String path) {
        ClassFile file = path.endsWith(SUFFIX) ? files.get(nameOf(path)) : null;
        return file == null ? first.entry(path) : file.bytes;
    }

    /** Decides whether a class with both initializers, given by internal name, now runs the original one. */
    synchronized boolean choosesOriginalInitializer(String name) {
        return !stripped.contains(name) && initialized.add(name);
    }

    /** Returns the internal names of the rewritten classes that have started their original initializer. */
    synchronized Set<String> initializedClasses() {
        return new HashSet<>(initialized);
    }
}
