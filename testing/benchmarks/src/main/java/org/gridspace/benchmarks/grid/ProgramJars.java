package org.gridspace.benchmarks.grid;

import com.example.benchmark.TaskProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.benchmarks.process.JavaCommand;

/** Packs the classes of the package {@code com.example.benchmark} into jars. Stateless. */
final class ProgramJars {
    /** The directory of the program package in a jar. */
    static final String PACKAGE = TaskProgram.class.getPackageName().replace('.', '/');

    private ProgramJars() {}

    /** Returns the class files of the program package by their names in a jar. */
    static Map<String, byte[]> programClasses() throws IOException {
        Path entry = Path.of(JavaCommand.classPathEntryOf(TaskProgram.class));
        if (Files.isDirectory(entry)) {
            return classesIn(entry);
        }
        try (FileSystem jar = FileSystems.newFileSystem(entry)) {
            return classesIn(jar.getPath("/"));
        }
    }

    /** Returns the class files of the program package below the root of a class path entry. */
    static Map<String, byte[]> classesIn(Path root) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        try (Stream<Path> files = Files.list(root.resolve(PACKAGE))) {
            for (Path file : files.toList()) {
                classes.put(PACKAGE + "/" + file.getFileName(), Files.readAllBytes(file));
            }
        }
        return classes;
    }

    /** Writes a new jar into a folder. Its content differs from that of every other jar, so that no cache has it. */
    static Path write(Path folder, Map<String, byte[]> classes) throws IOException {
        Path file = Files.createTempFile(folder, "program", ".jar");
        try (var jar = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, byte[]> each : classes.entrySet()) {
                jar.putNextEntry(new ZipEntry(each.getKey()));
                jar.write(each.getValue());
            }
            jar.putNextEntry(new ZipEntry(PACKAGE + "/identity"));
            jar.write(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }
}
