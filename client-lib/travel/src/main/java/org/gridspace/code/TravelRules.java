package org.gridspace.code;

import java.lang.module.ModuleFinder;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.weaving.GridClasses;
import org.jspecify.annotations.Nullable;

/**
 * Which classes a worker's sandbox has of its own, and which belong to the grid's library on the master and stay there.
 * Immutable.
 *
 * <p>The sandbox has the JDK, {@code org.gridspace.task} and {@code net.jini.core.entry}. The library is Jini's packages and everything else under
 * {@code org.gridspace}, except the examples and except what lies in the same jar or folder as a task, as this project's
 * own tests do. So a program may have its tasks and its use of the library in one class, or be packed with the library
 * into one jar.
 */
public final class TravelRules {
    private static final String PARCEL = "org/gridspace/parcel/";
    private static final String TASK_API = "org/gridspace/task/";
    private static final String ENTRIES = "net/jini/core/entry/";
    private static final Set<String> JDK_PACKAGES = jdkPackages();
    private static final String LIBRARY_LOCATION = ClassFile.locationOf(TravelRules.class);

    private static final Set<String> HOSTS =
            Set.of("apache", "codehaus", "eclipse", "github", "gitlab", "google", "sourceforge");

    private static final ClassValue<TravelRules> AROUND = new ClassValue<>() {
        @Override
        protected TravelRules computeValue(Class<?> task) {
            return found(task);
        }
    };

    private final Set<String> taskLocations;
    private final @Nullable ClassLoader loader;
    private final Set<String> families;

    /**
     * The rules for one task.
     *
     * @param taskLocations where the classes of the task's own objects come from
     * @param taskClasses names of these classes
     */
    TravelRules(Set<String> taskLocations, Collection<String> taskClasses) {
        this(taskLocations, taskClasses, null);
    }

    private TravelRules(Set<String> taskLocations, Collection<String> taskClasses, @Nullable ClassLoader loader) {
        this.loader = loader;
        this.taskLocations = Set.copyOf(taskLocations);
        this.families = taskClasses.stream().map(TravelRules::family).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a loader is that of the program. */
    boolean isProgramLoader(ClassLoader other) {
        return other == loader || other == ClassLoader.getSystemClassLoader();
    }

    /** Whether the sandbox has the class, or another class of the same package in its place. */
    public static boolean isExposed(String internalName) {
        return internalName.startsWith(TASK_API) || internalName.startsWith(ENTRIES) || isJdk(internalName);
    }

    public static boolean isJdk(String internalName) {
        int end = internalName.lastIndexOf('/');
        return end >= 0 && JDK_PACKAGES.contains(internalName.substring(0, end));
    }

    /**
     * Whether the class is one of the library that stays on the master.
     *
     * @param location where its class file was found, see {@link ClassFile#location()}
     */
    public boolean isLibrary(String internalName, String location) {
        if (internalName.startsWith("net/jini/")
                || internalName.startsWith("com/sun/jini/")
                || internalName.startsWith("org/apache/river/")) {
            return true;
        }
        return GridClasses.has(internalName)
                && !internalName.startsWith(PARCEL)
                && (location.equals(LIBRARY_LOCATION) || !taskLocations.contains(location));
    }

    /**
     * Whether the class is the program's own, and not one of a library that it uses: what its static fields hold belongs to the program. What lies in a folder is; in a jar, which may have libraries
     * packed into it, what has the beginning of its package's name in common with the task.
     */
    public boolean isProgram(String internalName, String location) {
        return !isExposed(internalName)
                && !isLibrary(internalName, location)
                && !internalName.startsWith(PARCEL)
                && (!isJar(location) || families.contains(family(internalName)));
    }

    /** As {@link #isProgram(String, String)}. */
    public boolean isProgram(Class<?> loaded) {
        return isProgram(loaded.getName().replace('.', '/'), ClassFile.locationOf(loaded));
    }

    /** Whether a class belongs to the same program as another, which is known to be one of its own. */
    public static boolean isProgram(Class<?> type, Class<?> known) {
        return type.getClassLoader() != null && around(known).isProgram(type);
    }

    /** The rules for a task with these classes. */
    public static TravelRules of(TaskClasses classes) {
        Set<String> locations = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Set<Class<?>> some : List.of(classes.needed(), classes.homes())) {
            for (Class<?> each : some) {
                locations.add(ClassFile.locationOf(each));
                names.add(each.getName());
            }
        }
        return new TravelRules(locations, names);
    }

    /** The rules for what a task of that class holds. */
    static TravelRules around(Class<?> task) {
        return AROUND.get(task);
    }

    private static TravelRules found(Class<?> task) {
        String name = task.getName();
        int lambda = name.indexOf("$$Lambda");
        String home = (lambda < 0 ? name : name.substring(0, lambda)).replace('.', '/');
        return new TravelRules(
                Set.of(ClassFile.locationOf(home, task.getClassLoader())), Set.of(home), task.getClassLoader());
    }

    private static boolean isJar(String location) {
        return location.endsWith("!/") && !location.endsWith("/classes/!/");
    }

    /** {@code com/acme} of {@code com/acme/shop/Order}, {@code org/apache/commons} of those who share the first two. */
    private static String family(String internalName) {
        String[] parts = internalName.replace('.', '/').split("/");
        int most = parts.length > 2 && HOSTS.contains(parts[1]) ? 3 : 2;
        return String.join("/", Arrays.asList(parts).subList(0, Math.min(most, parts.length - 1)));
    }

    private static Set<String> jdkPackages() {
        Set<String> packages = new HashSet<>();
        ModuleFinder.ofSystem().findAll().stream()
                .map(module -> module.descriptor())
                .filter(module ->
                        module.name().startsWith("java.") || module.name().startsWith("jdk."))
                .flatMap(module -> module.packages().stream())
                .forEach(name -> packages.add(name.replace('.', '/')));
        return Set.copyOf(packages);
    }
}
