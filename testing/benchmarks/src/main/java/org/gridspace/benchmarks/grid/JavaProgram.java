package org.gridspace.benchmarks.grid;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.benchmarks.process.JavaCommand;

/**
 * A Java program that starts as a user would start it: from its own jar, with the JVM's default garbage collector and
 * without a class archive.
 *
 * @param classes the content of the program's jar
 * @param libraries the rest of the class path
 * @param options the JVM options
 */
record JavaProgram(Map<String, byte[]> classes, List<Path> libraries, List<String> options) {
    private static final List<String> COMMON_OPTIONS = List.of("-Xmx2g", "-XX:-UsePerfData");

    /** Writes a new jar, and returns the command that runs it. */
    Command command(Session session, String mainClass, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(JavaCommand.executable()));
        words.addAll(COMMON_OPTIONS);
        JavaCommand.inheritedOptions().stream() // only tests restrict the JIT compiler
                .filter(option -> option.startsWith("-XX:TieredStopAtLevel="))
                .forEach(words::add);
        words.addAll(options);
        words.add("-cp");
        words.add(Stream.concat(Stream.of(ProgramJars.write(session.folder(), classes)), libraries.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator)));
        words.add(mainClass);
        words.addAll(List.of(arguments));
        return new Command(words);
    }
}
