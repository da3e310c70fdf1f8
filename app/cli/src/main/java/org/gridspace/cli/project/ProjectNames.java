package org.gridspace.cli.project;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/**
 * Derives the artifact, package and class names of a new project from its directory name.
 *
 * @param artifact the Maven artifact ID, such as {@code my-program}
 * @param packageName the Java package, such as {@code myprogram}
 * @param type the main class, such as {@code MyProgram}
 */
record ProjectNames(String artifact, String packageName, String type) {
    private static final String FALLBACK_NAME = "program";

    /** ASCII replacements for letters that do not decompose into a base letter and an accent. */
    private static final Map<String, String> ASCII = Map.ofEntries(
            Map.entry("ß", "ss"),
            Map.entry("æ", "ae"),
            Map.entry("Æ", "Ae"),
            Map.entry("œ", "oe"),
            Map.entry("Œ", "Oe"),
            Map.entry("ø", "o"),
            Map.entry("Ø", "O"),
            Map.entry("ł", "l"),
            Map.entry("Ł", "L"),
            Map.entry("đ", "d"),
            Map.entry("Đ", "D"),
            Map.entry("ı", "i"));

    /** Top-level package names that the project must not use as its own. */
    private static final Set<String> RESERVED_PACKAGES =
            Set.of("java", "javax", "jdk", "sun", "com", "org", "net", "io");

    /**
     * Derives the names from any directory name. Only letters and digits that are or resemble ASCII characters are
     * used, because compilers and Maven do not accept others on every system.
     *
     * @param taken simple class names that the template's sources already use; the names in {@code java.lang} are
     *     avoided too
     */
    static ProjectNames of(String folder, Set<String> taken) {
        List<String> words = words(folder);
        String artifact = String.join("-", words).toLowerCase(Locale.ROOT);
        String type = words.stream().map(ProjectNames::capitalized).collect(Collectors.joining());
        if (Character.isDigit(type.charAt(0))) {
            type = capitalized(FALLBACK_NAME) + type;
        }
        if (isTaken(type, taken)) {
            type += capitalized(FALLBACK_NAME);
        }
        return new ProjectNames(artifact, type.toLowerCase(Locale.ROOT), type);
    }

    private static List<String> words(String folder) {
        String letters = Normalizer.normalize(folder, Normalizer.Form.NFKD);
        for (Map.Entry<String, String> letter : ASCII.entrySet()) {
            letters = letters.replace(letter.getKey(), letter.getValue());
        }
        List<String> words = Arrays.stream(letters.replaceAll("\\p{M}", "").split("[^A-Za-z0-9]+"))
                .filter(word -> !word.isEmpty())
                .toList();
        return words.isEmpty() ? List.of(FALLBACK_NAME) : words;
    }

    private static boolean isTaken(String type, Set<String> taken) {
        String packageName = type.toLowerCase(Locale.ROOT);
        return SourceVersion.isKeyword(packageName)
                || RESERVED_PACKAGES.contains(packageName)
                || taken.contains(type)
                || Object.class.getResource(type + ".class") != null;
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
