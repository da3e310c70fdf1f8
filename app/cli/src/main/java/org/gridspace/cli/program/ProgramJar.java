package org.gridspace.cli.program;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;

/**
 * Describes an executable jar: its main class and its class path.
 *
 * @param file the jar, as the user specified it
 * @param mainClass the name of the main class
 * @param classPath the class path entries of the program
 */
record ProgramJar(Path file, String mainClass, List<URL> classPath) {
    /** Reads the jar's manifest. A file that is not a jar with a main class fails the command with exit code 2. */
    static ProgramJar open(Path file) {
        try (var jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            Attributes main = manifest == null ? new Attributes() : manifest.getMainAttributes();
            SpringBootJar nested = SpringBootJar.of(jar, main);
            String mainClass = nested == null ? main.getValue(Attributes.Name.MAIN_CLASS) : nested.mainClass();
            if (mainClass == null) {
                throw new CommandFailedException(
                        ExitCode.USAGE, file + " has no Main-Class in its manifest; set mainClass in your build");
            }
            List<Path> classPath = nested == null ? List.of(file) : nested.unpacked();
            return new ProgramJar(file, mainClass.strip(), List.of(ClassPathUrls.urls(classPath)));
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.USAGE, file + " is not a jar: " + e.getMessage() + "; specify a jar or a .java file", e);
        }
    }
}
