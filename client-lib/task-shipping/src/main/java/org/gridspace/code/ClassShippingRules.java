package org.gridspace.code;

import java.lang.module.ModuleFinder;
import java.net.URL;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.StaticFieldIndex;
import org.gridspace.weaving.GridspaceClassDetector;
import org.jspecify.annotations.Nullable;

/**
 * Sorts classes into three groups: classes that the sandbox already provides on workers, classes of the Gridspace
 * library, which stay on the master, and the program's own classes. Immutable.
 *
 * <p>The sandbox provides the JDK, {@code org.gridspace.task} and {@code net.jini.core.entry}. The library consists of
 * the Jini packages and the rest of {@code org.gridspace}, except for the examples and for classes in the same jar or
 * directory as a task, such as this project's own tests. A program can therefore define its tasks and use the library
 * in the same class, or be packaged into one jar with the library.
 */
public final class ClassShippingRules {
    private static final String TASK_API = "org/gridspace/task/";
    private static final String ENTRIES = "net/jini/core/entry/";
    private static final Set<String> JDK_PACKAGES = jdkPackages();
    private static final String LIBRARY_LOCATION = ClassFile.locationOf(ClassShippingRules.class);

    private static final Set<String> UMBRELLA_ORGANIZATIONS =
            Set.of("apache", "codehaus", "eclipse", "github", "gitlab", "google", "sourceforge");

    private static final Pattern DOMAIN = Pattern.compile("(com|org|net|edu|gov|dev|info|biz|[a-z]{2})/.+");

    private static final ClassValue<ClassShippingRules> RULES_BY_TASK_CLASS =
            new ClassCache<>(ClassShippingRules::create);

    private final String taskLocation;
    private final @Nullable ClassLoader loader;
    private final String taskPrefix;
    private final JarClassClassifier otherPackages;
    private final Map<Class<?>, ClassOrigin> origins = Collections.synchronizedMap(new WeakHashMap<>());

    private final StaticFieldIndex staticFields;

    /** @param taskClass the internal name of the task's class, or for a lambda of the class that declares it */
    private ClassShippingRules(String taskClass, Class<?> task) {
        this.loader = task.getClassLoader();
        this.staticFields = new StaticFieldIndex(loader(), type -> isLikelyProgram(type, task));
        this.taskLocation = ClassFile.locationOf(taskClass, loader);
        this.taskPrefix = packagePrefix(taskClass);
        this.otherPackages = new JarClassClassifier(taskClass, taskLocation);
    }

    /** Estimates whether a class belongs to the program without reading any file, because all loaded classes are tested. */
    private static boolean isLikelyProgram(Class<?> type, Class<?> task) {
        String name = type.getName();
        if (GridspaceClassDetector.has(name)) {
            return type.getProtectionDomain() == task.getProtectionDomain() && type.getPackage() == task.getPackage();
        }
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL location = source == null ? null : source.getLocation();
        String own = task.getPackageName();
        return location != null
                        && location.getPath().endsWith("/")
                        && !location.getPath().endsWith("!/")
                || (own.isEmpty()
                        ? type.getPackageName().isEmpty()
                        : name.regionMatches(0, own, 0, own.indexOf('.') < 0 ? own.length() : own.indexOf('.'))
                                && projectOf(name).equals(projectOf(task.getName())));
    }

    /** Returns the index of the static fields of the program and its libraries. */
    StaticFieldIndex staticFields() {
        return staticFields;
    }

    /** Returns the program's class loader. */
    ClassLoader loader() {
        return loader == null ? ClassLoader.getSystemClassLoader() : loader;
    }

    /** Returns whether the loader is the program's loader or the system class loader. */
    boolean isProgramLoader(ClassLoader other) {
        return other == loader || other == ClassLoader.getSystemClassLoader();
    }

    /** Returns whether the class is in a package that the sandbox provides itself. */
    public static boolean isProvidedBySandbox(String internalName) {
        return internalName.startsWith(TASK_API) || internalName.startsWith(ENTRIES) || isJdk(internalName);
    }

    public static boolean isJdk(String internalName) {
        int end = internalName.lastIndexOf('/');
        return end >= 0 && JDK_PACKAGES.contains(internalName.substring(0, end));
    }

    /**
     * Returns whether the class belongs to the Gridspace library, which stays on the master.
     *
     * @param location the jar or directory of the class file; see {@link ClassFile#location()}
     */
    public boolean isLibrary(String internalName, String location) {
        if (internalName.startsWith("net/jini/")
                || internalName.startsWith("com/sun/jini/")
                || internalName.startsWith("org/apache/river/")) {
            return true;
        }
        return GridspaceClassDetector.has(internalName)
                && (location.equals(LIBRARY_LOCATION) || !location.equals(taskLocation));
    }

    /** Returns whose code a class is. All classes in a directory belong to the program, but a jar may hold libraries. */
    ClassOrigin originOf(String internalName, String location) {
        if (isProvidedBySandbox(internalName) || isLibrary(internalName, location)) {
            return ClassOrigin.LIBRARY;
        }
        return !isJar(location) || taskPrefix.equals(packagePrefix(internalName))
                ? ClassOrigin.PROGRAM
                : otherPackages.originOf(internalName, location);
    }

    /** Like {@link #originOf(String, String)}, for a loaded class. */
    ClassOrigin originOf(Class<?> loaded) {
        ClassOrigin known = origins.get(loaded);
        if (known == null) {
            known = originOf(loaded.getName().replace('.', '/'), ClassFile.locationOf(loaded));
            origins.put(loaded, known);
        }
        return known;
    }

    /** Returns whether a class does not count as the program's, although nothing proves that it is a library's. */
    boolean isUnlisted(String internalName, String location) {
        return !isProvidedBySandbox(internalName)
                && !isLibrary(internalName, location)
                && !otherPackages.isListedLibrary(internalName)
                && !isProgram(internalName, location);
    }

    /** Like {@link #isUnlisted(String, String)}, for a loaded class. */
    boolean isUnlisted(Class<?> loaded) {
        return isUnlisted(loaded.getName().replace('.', '/'), ClassFile.locationOf(loaded));
    }

    /** Returns whether the class belongs to the program rather than to a library, so that its static fields are shipped. */
    public boolean isProgram(String internalName, String location) {
        return originOf(internalName, location).isProgram();
    }

    /** Like {@link #isProgram(String, String)}, for a loaded class. */
    public boolean isProgram(Class<?> loaded) {
        return originOf(loaded).isProgram();
    }

    /** Returns the prefixes, such as {@code com.acme.}, that identify the program's classes in any package. */
    Set<String> projectPrefixes() {
        return taskPrefix.contains("/") ? Set.of(taskPrefix.replace('/', '.') + ".") : Set.of();
    }

    /**
     * Returns whether {@code type} certainly belongs to the same program as {@code known}, so that its deserialization
     * methods may run on untrusted data.
     */
    public static boolean isProgram(Class<?> type, Class<?> known) {
        return type.getClassLoader() != null && forTaskClass(known).originOf(type) == ClassOrigin.PROGRAM;
    }

    /** Returns the rules for the objects that a task of the given class holds. */
    static ClassShippingRules forTaskClass(Class<?> task) {
        return RULES_BY_TASK_CLASS.get(task);
    }

    private static ClassShippingRules create(Class<?> task) {
        String name = task.getName();
        int lambda = name.indexOf("$$Lambda");
        String home = (lambda < 0 ? name : name.substring(0, lambda)).replace('.', '/');
        return new ClassShippingRules(home, task);
    }

    /** The classes of a Spring Boot jar count as a directory. Their URL has one form since version 3.2, and another before. */
    static boolean isJar(String location) {
        return location.endsWith("!/") && !location.endsWith("/classes/!/") && !location.endsWith("/classes!/");
    }

    /**
     * Returns the package prefix that identifies a project: {@code com/acme} for {@code com/acme/shop/Order}, or three
     * segments, such as {@code org/apache/commons}, where many projects share the first two.
     */
    private static String packagePrefix(String internalName) {
        String[] parts = internalName.replace('.', '/').split("/");
        int most = parts.length > 2 && UMBRELLA_ORGANIZATIONS.contains(parts[1]) ? 3 : 2;
        return String.join("/", Arrays.asList(parts).subList(0, Math.min(most, parts.length - 1)));
    }

    /**
     * Returns the package prefix that identifies a class's project: {@code com/acme} for {@code com.acme.shop.Order},
     * {@code shop} for {@code shop.orders.Order}, and an empty string for the unnamed package.
     */
    public static String projectOf(String className) {
        String prefix = packagePrefix(className);
        return DOMAIN.matcher(prefix).matches() ? prefix : prefix.split("/", 2)[0];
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
