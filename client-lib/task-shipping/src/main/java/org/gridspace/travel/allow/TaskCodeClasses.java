package org.gridspace.travel.allow;

import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The program's packages and the classes that a task's code refers to, as determined by the master. The master stores
 * them in the task's jar, so that sandbox processes apply the same allow-list.  Immutable.
 *
 * @param programPackages the packages of the program's own classes; one that ends with a dot includes its subpackages
 * @param named the binary names of the classes that the code refers to, and the {@linkplain #call calls} that it makes
 */
public record TaskCodeClasses(Set<String> programPackages, Set<String> named) {
    /** The name of the file in a task's jar. */
    public static final String FILE = "META-INF/gridspace/task-classes";

    static final char RETURNS = '>';

    private static final String PACKAGE = "package ";

    public TaskCodeClasses {
        programPackages = Set.copyOf(programPackages);
        named = Set.copyOf(named);
    }

    /** Describes a call of a library's method that returns a JDK type, which the library may implement. */
    public static String call(String owner, String returnType) {
        return owner + RETURNS + returnType;
    }

    public static TaskCodeClasses decode(byte[] file) {
        Set<String> packages = new HashSet<>();
        Set<String> named = new HashSet<>();
        for (String line : new String(file, StandardCharsets.UTF_8).split("\n", -1)) {
            if (line.startsWith(PACKAGE)) {
                packages.add(line.substring(PACKAGE.length()));
            } else if (!line.isEmpty()) {
                named.add(line);
            }
        }
        return new TaskCodeClasses(packages, named);
    }

    public byte[] encode() {
        Set<String> lines = new TreeSet<>(named);
        for (String each : programPackages) {
            lines.add(PACKAGE.concat(each));
        }
        return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a test for the classes of the program: those in its packages, and those in directories. */
    public Predicate<Class<?>> program() {
        return program(programPackages);
    }

    /** Like {@link #program()}, for a set of packages that may grow. */
    public static Predicate<Class<?>> program(Set<String> packages) {
        return new InPackages(packages);
    }

    private static final class InPackages implements Predicate<Class<?>> {
        private final Set<String> packages;

        InPackages(Set<String> packages) {
            this.packages = packages;
        }

        @Override
        public boolean test(Class<?> type) {
            if (packages.contains(type.getPackageName())) {
                return true;
            } else if (ResultAllowList.isInfrastructure(type)) {
                return false;
            }
            for (String each : packages) {
                if (each.endsWith(".") && type.getName().startsWith(each)) {
                    return true;
                }
            }
            CodeSource source = type.getProtectionDomain().getCodeSource();
            return source != null
                    && source.getLocation() != null
                    && source.getLocation().getProtocol().equals("file")
                    && source.getLocation().getPath().endsWith("/");
        }
    }
}
