package org.gridspace.child;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.graph.ReadHooks;
import org.gridspace.task.JobSpace;
import org.gridspace.travel.value.GeneratorCopies;
import org.gridspace.travel.value.PerProcessValueCache;
import org.gridspace.travel.value.ValueFiles;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes a broadcast value or the factory of a per-process value. Values are deserialized like tasks:
 * deserialization runs with the sandbox runtime's permissions, and any job code that it calls has the job's
 * permissions. Thread-safe.
 */
@SuppressWarnings("removal") // needed while supported Java versions have a security manager
final class BroadcastValueReader implements PerProcessValueCache.Reader {
    private final ClassLoader loader;
    private final JobSpaceProvider door;
    private final Map<String, Path> files = new ConcurrentHashMap<>();

    BroadcastValueReader(ClassLoader loader, JobSpaceProvider door) {
        this.door = door;
        this.loader = loader;
    }

    @Override
    public @Nullable Object read(String input, GeneratorCopies generators) throws IOException {
        try {
            return AccessController.doPrivileged(new ReadAction(input, generators));
        } catch (PrivilegedActionException e) {
            throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
        }
    }

    @Override
    public boolean isDeleted(String input) {
        Path file = files.get(input);
        boolean isDeleted = file == null
                || AccessController.doPrivileged(new PrivilegedAction<Boolean>() {
                    @Override
                    public Boolean run() {
                        return !Files.exists(file);
                    }
                });
        if (isDeleted) {
            files.remove(input);
        }
        return isDeleted;
    }

    @Override
    public void onCreated() throws InterruptedException {
        door.keepPrograms();
    }

    private final class ReadAction implements PrivilegedExceptionAction<@Nullable Object> {
        private final String input;
        private final GeneratorCopies generators;

        ReadAction(String input, GeneratorCopies generators) {
            this.generators = generators;
            this.input = input;
        }

        @Override
        public @Nullable Object run() throws IOException, ClassNotFoundException {
            Path file = JobSpace.current().input(input);
            files.put(input, file);
            try (InputStream in = ValueFiles.open(file)) {
                return generators.readShared(in, loader, ReadHooks.TRUSTING);
            }
        }
    }
}
