package org.gridspace.worker.system.failures;

import java.nio.file.Files;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobSpace;
import org.gridspace.task.sync.GridAtomicLong;

/** The tasks of {@link SpaceOutageIT}. Some use the state of their space, and the others must not be mistaken for them. */
final class OutageTasks {
    private OutageTasks() {}

    static GridCallable<Long> square(long n) {
        return () -> n * n;
    }

    static GridFunction<Long, Long> times(Supplier<Long> factor) {
        return n -> n * factor.get();
    }

    static GridCallable<String> describe(byte[] captured, Supplier<String> broadcast) {
        return () -> {
            JobSpace space = JobSpace.current();
            space.checkpoint(1);
            return Arrays.hashCode(captured) + " " + broadcast.get() + " " + Files.readString(space.input("text"));
        };
    }

    static GridCallable<Integer> count() {
        return () -> JobSpace.current().shared("count", 0).update(n -> n + 1);
    }

    static GridCallable<Integer> locked() {
        return () -> {
            JobSpace.current().lock("only").lock();
            return 1;
        };
    }

    static GridCallable<Long> increment(GridAtomicLong counter) {
        return counter::incrementAndGet;
    }

    /** Returns a result that is too large for an entry. */
    static GridCallable<byte[]> large(int bytes) {
        return () -> random(bytes, 1);
    }

    static byte[] random(int length, long seed) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    /** Waits for ever after its checkpoint, unless it has resumed from that. */
    static GridCallable<String> resuming() {
        return () -> {
            String restored = JobSpace.current().<String>restore().orElse(null);
            if (restored == null) {

                JobSpace.current().checkpoint("latest");
                new CountDownLatch(1).await();
            }
            return restored;
        };
    }
}
