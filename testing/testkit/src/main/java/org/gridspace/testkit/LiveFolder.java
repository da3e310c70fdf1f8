package org.gridspace.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Looks into a folder in which somebody is writing, renaming and removing files meanwhile. */
public final class LiveFolder {
    private LiveFolder() {}

    /** The files in a folder and below it, by name. */
    public static List<Path> files(Path folder) {
        return undisturbed(() -> {
            try (Stream<Path> all = Files.walk(folder)) {
                return Optional.of(all.filter(Files::isRegularFile).sorted().toList());
            }
        });
    }

    /**
     * Copies a folder as it was at one moment, which is how a kill leaves it: it is read until two readings agree. Locks arrive empty, as a process
     * that opens and closes one loses it.
     */
    public static Path copy(Path from, Path to) throws IOException {
        Map<Path, Optional<ByteBuffer>> moment = undisturbed(() -> {
            Map<Path, Optional<ByteBuffer>> first = read(from);
            return first.equals(read(from)) ? Optional.of(first) : Optional.empty();
        });
        for (Map.Entry<Path, Optional<ByteBuffer>> each : moment.entrySet()) {
            Path target = to.resolve(from.relativize(each.getKey()).toString());
            Optional<ByteBuffer> content = each.getValue();
            if (content.isPresent()) {
                Files.write(target, content.get().array());
            } else {
                Files.createDirectories(target);
            }
        }
        return to;
    }

    /** Folders have no content, and come before what is in them. */
    private static Map<Path, Optional<ByteBuffer>> read(Path folder) throws IOException {
        Map<Path, Optional<ByteBuffer>> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.toList()) {
                contents.put(path, Files.isDirectory(path) ? Optional.empty() : Optional.of(content(path)));
            }
        }
        return contents;
    }

    private static ByteBuffer content(Path file) throws IOException {
        return ByteBuffer.wrap(file.toString().endsWith("lock") ? new byte[0] : Files.readAllBytes(file));
    }

    private static <T> T undisturbed(Callable<Optional<T>> look) {
        return await("a look into a folder that no change disturbs")
                .pollInSameThread()
                .ignoreExceptionsMatching(
                        e -> (e instanceof UncheckedIOException ? e.getCause() : e) instanceof NoSuchFileException)
                .until(look, Optional::isPresent)
                .orElseThrow();
    }
}
