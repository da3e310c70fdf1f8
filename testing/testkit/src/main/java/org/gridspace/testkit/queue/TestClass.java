package org.gridspace.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A test class of a module. Immutable.
 *
 * @param module the module's directory, relative to the checkout
 * @param name the binary name of the class
 * @param concurrency which other classes may run at the same time
 */
public record TestClass(String module, String name, ConcurrencyRule concurrency) {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    /** Specifies which other classes may run at the same time as a class. The strictest rule comes first. */
    public enum ConcurrencyRule {
        /** The class has the tag {@code alone}. */
        NONE,
        /** The class has the tag {@code timed}. */
        ONE_UNIT_TEST,
        /** The class has neither tag. */
        ANY;

        static ConcurrencyRule of(String source) {
            if (source.contains("\n@Tag(\"alone\")")) {
                return NONE;
            }
            return source.contains("\n@Tag(\"timed\")") ? ONE_UNIT_TEST : ANY;
        }
    }

    /** Returns the classes named {@code *Test} or {@code *IT} in all modules of a checkout. */
    public static List<TestClass> findAll(Path checkout) throws IOException {
        List<TestClass> found = new ArrayList<>();
        for (MatchResult module : MODULE.matcher(Files.readString(checkout.resolve("pom.xml")))
                .results()
                .toList()) {
            Path sources = checkout.resolve(module.group(1)).resolve("src/test/java");
            for (Path file : testSources(sources)) {
                String name = sources.relativize(file)
                        .toString()
                        .replaceFirst("\\.java$", "")
                        .replace('/', '.');
                found.add(new TestClass(module.group(1), name, ConcurrencyRule.of(Files.readString(file))));
            }
        }
        return found;
    }

    private static List<Path> testSources(Path sources) throws IOException {
        if (!Files.isDirectory(sources)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().matches(".*(Test|IT)\\.java"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns whether this is a system test, which does not run by default. */
    public boolean isSystemTest() {
        return name.endsWith("IT");
    }

    /** Returns whether this system test boots a guest machine, which is too slow for {@code --all}. */
    boolean needsGuest() {
        return isSystemTest() && name.contains(".guest.");
    }

    /** Returns the name without the package. */
    public String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** Returns the folder of the class's package, relative to the checkout and with a final slash. */
    String sourceFolder() {
        return module + "/src/test/java/"
                + name.substring(0, name.lastIndexOf('.') + 1).replace('.', '/');
    }

    /** Returns the module and the simple name, in the format of the reports and the list of durations. */
    public String label() {
        return module + " " + simpleName();
    }
}
