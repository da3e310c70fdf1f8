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
import org.gridspace.weaving.MemoryWeaver;

/** The folder that a compiler has filled. Immutable. */
record CompiledFolder(Path path) {
    /**
     * What became of it.
     *
     * @param woven how many class files were replaced: none if anything was refused
     * @param warnings a sentence each
     * @param refusals a sentence each
     */
    record Outcome(int woven, List<String> warnings, List<String> refusals) {}

    /**
     * Weaves its classes, all or none. Files that stay as they are aren't written, as compilers and other modules look at their age.
     *
     * @param classPath where these classes and all that they use are found
     */
    Outcome weave(List<String> classPath) throws IOException {
        var replaced = new LinkedHashMap<Path, byte[]>();
        var warnings = new ArrayList<String>();
        var refusals = new ArrayList<String>();
        try (var found = new ClassPath(classPath)) {
            var weaver = new MemoryWeaver(found.lookup());
            for (Path each : classFiles()) {
                try {
                    MemoryWeaver.Result result = weaver.weave(Files.readAllBytes(each));
                    warnings.addAll(result.warnings());
                    refusals.addAll(result.refusals());
                    if (result.isChanged()) {
                        replaced.put(each, result.classFile());
                    }
                } catch (IllegalArgumentException e) {
                    warnings.add(path.relativize(each) + " is no class file, and stays as it is");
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
            return List.of(); // a project without sources
        }
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(each -> each.toString().endsWith(".class") && Files.isRegularFile(each))
                    .sorted()
                    .toList();
        }
    }

    /** At once: a build that is stopped must leave no half a class, which the next one would take for compiled. */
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
