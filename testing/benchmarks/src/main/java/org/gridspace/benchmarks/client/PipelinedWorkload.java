package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.SpaceClient;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests from one thread without waiting for the replies. Each cycle consists of {@code run} writes and the
 * same number of takes. Cycles repeat for {@code millis} milliseconds, and at least one cycle runs. A space has up to
 * {@code window} calls in flight; Redis receives pipelines of {@code run} commands.
 */
final class PipelinedWorkload implements Workload {
    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        long length = TimeUnit.MILLISECONDS.toNanos(request.get("millis"));
        long start = System.nanoTime();
        long calls = server.isSpace() ? space(server, request, start, length) : redis(server, request, start, length);
        double seconds = (System.nanoTime() - start) / (double) TimeUnit.SECONDS.toNanos(1);
        return Map.of(MeasuredQuantity.OPERATIONS, calls / seconds);
    }

    private static long space(ServerEndpoint server, WorkloadRequest request, long start, long length)
            throws Exception {
        SpaceClient client = server.client();
        var window = new InFlightWindow(request.getInt("window"));
        PayloadEntry entry = PayloadEntry.numbered("k", 1);
        PayloadEntry template = new PayloadEntry();
        int run = request.getInt("run");
        long calls = 0;
        do {
            for (int i = 0; i < run; i++) {
                window.enter(client.write(entry, Lease.FOREVER));
            }
            for (int i = 0; i < run; i++) {
                window.enterMatch(client.take(template, JavaSpace.NO_WAIT).future());
            }
            calls += 2L * run;
        } while (System.nanoTime() - start < length);
        window.drain();
        return calls;
    }

    private static long redis(ServerEndpoint server, WorkloadRequest request, long start, long length)
            throws Exception {
        int run = request.getInt("run");
        long calls = 0;
        try (var connection = new RedisConnection(server.address())) {
            do {
                pipeline(connection, RedisStoreClient.PUSH, run);
                pipeline(connection, RedisStoreClient.POP, run);
                calls += 2L * run;
            } while (System.nanoTime() - start < length);
        }
        return calls;
    }

    private static void pipeline(RedisConnection connection, byte[] command, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            connection.send(command);
        }
        connection.flush();
        for (int i = 0; i < times; i++) {
            if (connection.reply() == null) {
                throw new IllegalStateException("an element that was pushed is missing from the Redis list");
            }
        }
    }

    /** Limits the number of calls in flight. One thread adds calls, and other threads complete them. */
    static final class InFlightWindow {
        private final int size;
        private final Semaphore free;
        private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

        InFlightWindow(int size) {
            this.size = size;
            free = new Semaphore(size);
        }

        /**
         * Adds a call that has just started, blocking while the window is full. Throws an exception if an earlier call
         * has failed.
         */
        void enter(CompletableFuture<?> call) throws InterruptedException {
            call.whenComplete((result, problem) -> done(problem));
            free.acquire();
            check();
        }

        /** Like {@link #enter}, for a call that must find an entry. */
        void enterMatch(CompletableFuture<? extends Optional<?>> call) throws InterruptedException {
            call.whenComplete((result, problem) -> done(
                    problem == null && result.isEmpty()
                            ? new IllegalStateException("a take found no matching entry")
                            : problem));
            free.acquire();
            check();
        }

        /** Waits until all calls in flight have completed. */
        void drain() throws InterruptedException {
            free.acquire(size);
            check();
            free.release(size);
        }

        private void done(@Nullable Throwable problem) {
            if (problem != null) {
                failure.compareAndSet(null, problem);
            }
            free.release();
        }

        private void check() {
            Throwable problem = failure.get();
            if (problem != null) {
                throw new IllegalStateException(problem);
            }
        }
    }
}
