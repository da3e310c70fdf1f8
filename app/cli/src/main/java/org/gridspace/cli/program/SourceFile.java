package org.gridspace.cli.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;

/**
 * Holds a source file and its JBang-style {@code //DEPS} and {@code //JAVA} directives.
 *
 * @param file the file, as the user specified it
 * @param text the contents of the file
 * @param release the Java release to compile for
 * @param libraries the Maven coordinates of its dependencies, as {@code group:artifact[:type[:classifier]]:version}
 */
record SourceFile(Path file, String text, int release, List<String> libraries) {
    /** The Java release that every sandbox supports. */
    private static final int MIN_RELEASE = 25;

    private static final Pattern DEPS = Pattern.compile("(?m)^//DEPS[ \\t]+(.*)$");
    private static final Pattern JAVA = Pattern.compile("(?m)^//JAVA[ \\t]+(\\d+)\\+?[ \\t]*$");
    private static final Pattern LIBRARY = Pattern.compile(
            "(?<artifact>[^:@\\s]+:[^:@\\s]+):(?<version>[^:@\\s]+)(:(?<classifier>[^:@\\s]+))?(@(?<type>[^:@\\s]+))?");

    /** Reads a source file. An invalid or unsatisfiable directive fails the command with exit code 2. */
    static SourceFile read(Path file) throws IOException {
        String text = SourceTextReader.read(file);
        var libraries = new ArrayList<String>();
        DEPS.matcher(text)
                .results()
                .flatMap(found ->
                        Stream.of(found.group(1).split("//", 2)[0].strip().split("[\\s,;]+")))
                .filter(word -> !word.isEmpty())
                .forEach(word -> libraries.add(coordinates(file, word)));
        return new SourceFile(file, text, release(file, text), List.copyOf(libraries));
    }

    private static String coordinates(Path file, String word) {
        Matcher parts = LIBRARY.matcher(word);
        if (!parts.matches()) {
            throw new CommandFailedException(
                    ExitCode.USAGE, file + ": //DEPS " + word + ": expected group:artifact:version");
        }
        String type = parts.group("type") == null ? "jar" : parts.group("type");
        String classifier = parts.group("classifier") == null ? "" : ":" + parts.group("classifier");
        return parts.group("artifact") + ":" + type + classifier + ":" + parts.group("version");
    }

    private static int release(Path file, String text) {
        Matcher asked = JAVA.matcher(text);
        int release = asked.find() ? Math.max(MIN_RELEASE, Integer.parseInt(asked.group(1))) : MIN_RELEASE;
        int running = Runtime.version().feature();
        if (release > running) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    file + " requires Java " + release + ", but this is Java " + running
                            + "; set JAVA_HOME to a newer version");
        }
        return release;
    }
}
