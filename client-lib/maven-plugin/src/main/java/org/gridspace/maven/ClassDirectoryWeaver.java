package org.gridspace.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.weaving.SharedMemoryWeaver;

/**
 * Rewrites (weaves) the class files in a compiler output directory so that the classes can share objects between
 * processes. Immutable.
 */
record ClassDirectoryWeaver(Path path) {
    /**
     * The result of weaving a directory.
     *
     * @param woven the number of class files that were replaced; 0 if there are any refusals
     * @param warnings the warning messages
     * @param refusals the error messages for classes that cannot be woven
     */
    record Outcome(int woven, List<String> warnings, List<String> refusals) {}

    /**
     * Weaves the classes, or changes nothing if any class is refused. Unchanged files are not rewritten, because
     * compilers and other modules check their modification times.
     *
     * @param classPath the class path that contains these classes and their dependencies
     */
    Outcome weave(List<String> classPath) throws IOException {
        var replaced = new LinkedHashMap<Path, byte[]>();
        var warnings = new ArrayList<String>();
        var refusals = new ArrayList<String>();
        try (var found = new ProjectClassPath(classPath)) {
            var weaver = new SharedMemoryWeaver(found.lookup());
            for (Path each : classFiles()) {
                try {
                    SharedMemoryWeaver.Result result = weaver.weave(Files.readAllBytes(each));
                    warnings.addAll(result.warnings());
                    refusals.addAll(result.refusals());
                    if (result.isChanged()) {
                        replaced.put(each, result.classFile());
                    }
                } catch (IllegalArgumentException e) {
                    warnings.add(path.relativize(each) + " is not a valid class file and is left unchanged");
                }
            }
        }
        if (!refusals.isEmpty()) {
            return new Outcome(0, warnings, refusals);
        }
        for (Map.Entry<Path, byte[]> each : replaced.entrySet()) {
            replace(each.getKey(), each.getValue());
        }
        return new Outcome(replaced.size(), warnings, refusals);
    }

    private List<Path> classFiles() throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(); // the project has no sources
        }
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(each -> each.toString().endsWith(".class") && Files.isRegularFile(each))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Replaces a file through a temporary file, so that an interrupted build cannot leave a partial class file that the
     * next build would consider up to date.
     */
    private void replace(Path file, byte[] classFile) throws IOException {
        Path written = Files.createTempFile(path.toAbsolutePath().getParent(), "woven-", ".tmp");
        try {
            Files.write(written, classFile);
            Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
