package org.gridspace.parity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program that uses a library: a source file, with the coordinates of what it needs in its first lines. Immutable.
 *
 * @param name what people call the library
 * @param use what the program does with it
 * @param coordinates of the library itself, then of what it's used with
 */
record Library(Path source, String name, String use, List<String> coordinates) {
    private static final Path FOLDER = Path.of("src", "test", "libraries");
    private static final Pattern COORDINATES = Pattern.compile("^// (\\S+:\\S+:\\S+)$", Pattern.MULTILINE);
    private static final Pattern SUMMARY = Pattern.compile("^/\\*\\* ([^:]+): (.+)\\. \\*/$", Pattern.MULTILINE);

    /** All of them, by name. */
    static List<Library> all() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().map(Library::read).toList();
        }
    }

    private static Library read(Path source) {
        try {
            String text = Files.readString(source);
            Matcher summary = SUMMARY.matcher(text);
            if (!summary.find()) {
                throw new IllegalStateException(source + " doesn't say what it does, as /** Library: what. */");
            }
            List<String> coordinates = COORDINATES
                    .matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            return new Library(source, summary.group(1), summary.group(2), coordinates);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The class with its main method. */
    String mainClass() {
        return source.getFileName().toString().replace(".java", "");
    }

    /** Without {@code Use}. */
    String shortName() {
        return mainClass().substring("Use".length());
    }

    String version() {
        String first = coordinates.get(0);
        return first.substring(first.lastIndexOf(':') + 1);
    }
}
