package org.gridspace.worker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;

/** Tasks that tell their workers apart by the heap that these give them. */
final class Scheduled {
    /** That of the worker which is up to no good. */
    static final String ODD_HEAP = "96m";

    private Scheduled() {}

    private static boolean isOdd() {
        return Runtime.getRuntime().maxMemory() < 100 << 20;
    }

    /** Wrong for one number of five at the odd worker. */
    static GridCallable<Integer> square(int number) {
        return () -> number * number + (isOdd() && number % 5 == 0 ? 1 : 0);
    }

    /** The same mappings, in another order at the odd worker. */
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

    /** Keeps a state and waits; answers that state when it is begun again. */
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
