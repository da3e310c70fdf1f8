package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.ReadHooks;
import org.gridspace.task.JobSpace;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.travel.value.LargeValueFiles;
import org.gridspace.travel.value.PerProcessValueCache;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes a broadcast value or the factory of a per-process value. Thread-safe.
 */
final class BroadcastValueReader implements PerProcessValueCache.Reader {
    private final JobClassLoader loader;
    private final JobSpaceProvider door;
    private final Map<String, Path> files = new ConcurrentHashMap<>();

    BroadcastValueReader(JobClassLoader loader, JobSpaceProvider door) {
        this.door = door;
        this.loader = loader;
    }

    @Override
    public @Nullable Object read(String input, GeneratorCopies generators) throws IOException {
        Path file = JobSpace.current().input(input);
        files.put(input, file);
        try (InputStream in = LargeValueFiles.open(file)) {
            return generators.readShared(in, loader, ReadHooks.TRUSTING);
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    @Override
    public @Nullable GraphSnapshot snapshot(@Nullable Object value) {
        return loader.allowsLocalChanges() ? null : GraphSnapshot.of(value, loader.libraries());
    }

    @Override
    public boolean isDeleted(String input) {
        Path file = files.get(input);
        boolean isDeleted = file == null || !Files.exists(file);
        if (isDeleted) {
            files.remove(input);
        }
        return isDeleted;
    }

    @Override
    public void onCreated() throws InterruptedException {
        door.keepPrograms();
    }
}
