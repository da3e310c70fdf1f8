package org.gridspace.local.memorymodel.interpreter;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** Starts plain threads. Stateless. */
final class PlainThreads {
    private PlainThreads() {}

    /** Runs code on a new daemon thread. The thread is interrupted if its result is completed by someone else. */
    static <T> CompletableFuture<T> start(int number, Callable<T> code) {
        var result = new CompletableFuture<T>();
        var thread = new Thread(() -> {
            try {
                result.complete(code.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        result.whenComplete((value, failure) -> {
            if (failure != null && Thread.currentThread() != thread) {
                thread.interrupt();
            }
        });
        thread.setName("program thread " + number);
        thread.setContextClassLoader(PlainThreads.class.getClassLoader());
        thread.setDaemon(true);
        thread.start();
        return result;
    }
}
