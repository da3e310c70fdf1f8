package org.gridspace.worker.system.scheduling;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobSpace;

/** Tasks that identify their worker by the heap size that it gives them. */
final class Scheduled {
    /** The heap size of the odd worker, which simulates a dishonest one. */
    static final String ODD_HEAP = "96m";

    private Scheduled() {}

    private static boolean isOdd() {
        return Runtime.getRuntime().maxMemory() < 128 << 20;
    }

    /** Squares a number. On the odd worker, the result is wrong for multiples of five. */
    static GridCallable<Integer> square(int number) {
        return () -> number * number + (isOdd() && number % 5 == 0 ? 1 : 0);
    }

    /** Returns the same map on every worker, but with a different iteration order on the odd worker. */
    static GridCallable<Map<Integer, String>> mappings() {
        return () -> {
            var map = new HashMap<Integer, String>(isOdd() ? 2 : 4096);
            List.of(1000, 17, 3).forEach(key -> map.put(key, "v" + key));
            return map;
        };
    }

    static GridCallable<byte[]> large() {
        return () -> new byte[9 << 20];
    }

    static <T> GridFunction<Integer, T> forEachElement(GridCallable<T> task) {
        return element -> task.call();
    }

    static GridCallable<Double> random() {
        return Math::random;
    }

    static GridCallable<String> failsAtTheOddWorker() {
        return () -> {
            if (isOdd()) {
                throw new IllegalStateException("not here");
            }
            return "done";
        };
    }

    static GridCallable<String> hangsAtTheOddWorker() {
        return () -> isOdd() ? endless().call() : "done";
    }

    static GridCallable<String> endless() {
        return () -> {
            new java.util.concurrent.CountDownLatch(1).await();
            return "never";
        };
    }

    static GridCallable<Integer> takes(int millis) {
        return () -> {
            new java.util.concurrent.CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
            return millis;
        };
    }

    /** Saves a checkpoint and runs forever. When restarted, returns the checkpoint. */
    static GridCallable<String> resumable() {
        return () -> {
            Optional<String> kept = JobSpace.current().restore();
            if (kept.isPresent()) {
                return kept.get();
            }
            JobSpace.current().checkpoint("halfway");
            JobSpace.current().progress(0.5, "kept");
            return endless().call();
        };
    }
}
