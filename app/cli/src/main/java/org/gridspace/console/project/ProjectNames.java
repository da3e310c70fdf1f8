package org.gridspace.console.project;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/**
 * What a project is called.
 *
 * @param artifact in Maven, as in {@code my-program}
 * @param packageName its Java package, as in {@code myprogram}
 * @param type its main class, as in {@code MyProgram}
 */
record ProjectNames(String artifact, String packageName, String type) {
    private static final String SUBSTITUTE = "program";

    /** Letters that aren't another letter with an accent. */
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

    /** Where packages of others begin, which may not be taken for the program's own. */
    private static final Set<String> OTHERS = Set.of("java", "javax", "jdk", "sun", "com", "org", "net", "io");

    /**
     * Names from that of a folder, whatever that is: made of its letters and digits, as far as these are or resemble ASCII ones. Compilers and Maven take no others
     * everywhere.
     *
     * @param taken simple names of classes that mean something else in the project's sources, beside those of {@code java.lang}
     */
    static ProjectNames of(String folder, Set<String> taken) {
        List<String> words = words(folder);
        String artifact = String.join("-", words).toLowerCase(Locale.ROOT);
        String type = words.stream().map(ProjectNames::capitalized).collect(Collectors.joining());
        if (Character.isDigit(type.charAt(0))) {
            type = capitalized(SUBSTITUTE) + type;
        }
        if (isTaken(type, taken)) {
            type += capitalized(SUBSTITUTE);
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
        return words.isEmpty() ? List.of(SUBSTITUTE) : words;
    }

    private static boolean isTaken(String type, Set<String> taken) {
        String packageName = type.toLowerCase(Locale.ROOT);
        return SourceVersion.isKeyword(packageName)
                || OTHERS.contains(packageName)
                || taken.contains(type)
                || Object.class.getResource(type + ".class") != null;
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
