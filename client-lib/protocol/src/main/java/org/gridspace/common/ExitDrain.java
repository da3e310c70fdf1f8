package org.gridspace.common;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Lets running work finish when the JVM exits. Shutdown hooks run concurrently, so whatever closes a resource that the work may
 * need calls {@link #await} first. Thread-safe.
 */
public final class ExitDrain {
    private static final Set<BooleanSupplier> WORK = ConcurrentHashMap.newKeySet();
    private static final CompletableFuture<Boolean> DRAINED = new CompletableFuture<>();
    private static volatile boolean hasBegun;
    private static volatile boolean isCutShort;

    private ExitDrain() {}

    /** @param drain blocks until the work has finished or its time is up, and returns whether it has finished */
    public static void add(BooleanSupplier drain) {
        WORK.add(drain);
    }

    public static void remove(BooleanSupplier drain) {
        WORK.remove(drain);
    }

    /** Returns whether the JVM is exiting, even if no hook has run yet. */
    public static boolean isExiting() {
        try {
            return hasBegun || Runtime.getRuntime().removeShutdownHook(new Thread("no hook"));
        } catch (IllegalStateException hooksAreRunning) {
            return true;
        }
    }

    /** Starts the drain unless it has begun, and waits for its end. Returns whether all work has finished. */
    public static boolean await() {
        if (begin()) {
            List<CompletableFuture<Boolean>> drains = WORK.stream()
                    .map(work -> CompletableFuture.supplyAsync(
                                    work::getAsBoolean, task -> DaemonThreads.start("gridspace-drain", task))
                            .exceptionally(failure -> false))
                    .toList();
            DRAINED.complete(drains.stream().map(CompletableFuture::join).reduce(true, Boolean::logicalAnd));
        }
        return DRAINED.join();
    }

    private static synchronized boolean begin() {
        boolean isFirst = !hasBegun;
        hasBegun = true;
        return isFirst;
    }

    /** Tells all work that its time is up. */
    public static void cutShort() {
        isCutShort = true;
    }

    public static boolean isCutShort() {
        return isCutShort;
    }
}
