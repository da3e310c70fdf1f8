package org.gridspace.travel.allow;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The class names and package patterns of the job option {@code acceptResults}. Immutable. */
public final class ClassPatterns {
    /** The name of the file in a task's jar that lists the patterns, one on each line. */
    public static final String FILE = "META-INF/gridspace/accepted-results";

    public static final ClassPatterns NONE = new ClassPatterns(List.of());

    private static final String PACKAGE = ".*";
    private static final String PACKAGE_TREE = ".**";

    private final List<String> patterns;

    private ClassPatterns(List<String> patterns) {
        this.patterns = patterns;
    }

    /** Returns the given patterns, which are {@linkplain #check checked}. */
    public static ClassPatterns of(List<String> patterns) {
        check(patterns);
        return new ClassPatterns(List.copyOf(patterns));
    }

    /**
     * Checks the syntax of patterns.
     *
     * @throws IllegalArgumentException if a pattern is malformed
     */
    public static void check(List<String> patterns) {
        for (String pattern : patterns) {
            boolean isWildcard = pattern.endsWith(PACKAGE) || pattern.endsWith(PACKAGE_TREE);
            if (!isQualifiedName(isWildcard ? pattern.substring(0, pattern.lastIndexOf('.')) : pattern)) {
                throw new IllegalArgumentException(
                        "acceptResults takes a class name such as org.acme.Model, or a package"
                                + " such as org.acme.* or org.acme.**, but got \"" + pattern + "\"");
            }
        }
    }

    private static boolean isQualifiedName(String name) {
        boolean isStart = true;
        for (int letter : name.codePoints().toArray()) {
            boolean isValid = isStart
                    ? Character.isJavaIdentifierStart(letter)
                    : letter == '.' || Character.isJavaIdentifierPart(letter);
            if (!isValid) {
                return false;
            }
            isStart = letter == '.';
        }
        return !isStart;
    }

    /** Reads the content of {@link #FILE}, which is null if the jar has no such file. */
    public static ClassPatterns decode(byte @Nullable [] file) {
        return file == null
                ? NONE
                : new ClassPatterns(List.of(new String(file, StandardCharsets.UTF_8).split("\n", -1)));
    }

    public byte[] encode() {
        return String.join("\n", patterns).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether a pattern includes the class. The name of a class includes its nested classes. */
    public boolean matches(Class<?> type) {
        for (String pattern : patterns) {
            if (matches(pattern, type.getName())) {
                return true;
            }
        }
        return false;
    }

    private static boolean matches(String pattern, String name) {
        int stars = pattern.indexOf('*');
        if (stars < 0) {
            return name.startsWith(pattern)
                    && (name.length() == pattern.length() || name.charAt(pattern.length()) == '$');
        }
        return name.regionMatches(0, pattern, 0, stars)
                && (pattern.endsWith(PACKAGE_TREE) || name.indexOf('.', stars) < 0);
    }
}
