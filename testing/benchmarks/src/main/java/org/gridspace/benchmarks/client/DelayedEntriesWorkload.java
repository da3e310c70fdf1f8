package org.gridspace.benchmarks.client;

import static org.gridspace.benchmarks.client.SpaceQueueWorkload.WORK;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.gridspace.benchmarks.client.SpaceQueueWorkload.Work;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.Claim;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;

/**
 * Writes {@code count} entries, and measures how fast one thread removes them one by one. Fails if a call returns any
 * other entry, such as one from {@link #fill}.
 *
 * @param call removes an entry without waiting
 */
record DelayedEntriesWorkload(Call call) implements Workload {
    static final Workload TAKE = new DelayedEntriesWorkload(space -> space.take(WORK, Duration.ZERO));
    static final Workload TAKE_IF_EXISTS = new DelayedEntriesWorkload(space -> space.takeIfExists(WORK, Duration.ZERO));
    static final Workload CLAIM = new DelayedEntriesWorkload(
            space -> space.claim(WORK, Retry.DEFAULT, Duration.ZERO).map(claim -> {
                claim.commit(List.of());
                return claim.entry();
            }));

    private static final int FILL_THREADS = 64;

    /** A call that removes an entry. */
    interface Call {
        Optional<Work> remove(TypedSpace space) throws InterruptedException;
    }

    /** Adds {@code count} entries to an empty space. Half of them are delayed for a day, and the others are dead. */
    static Map<MeasuredQuantity, Double> fill(ServerEndpoint server, WorkloadRequest request) throws Exception {
        TypedSpace space = TypedSpace.of(server.space());
        int count = request.getInt("count");
        TimedLoops.once(FILL_THREADS, thread -> (first, second) -> {
            for (int number = thread; number < count; number += FILL_THREADS) {
                Work work = work(number);
                if (number < count / 2) {
                    space.write(work, TypedSpace.FOREVER);
                    try (Claim<Work> claim =
                            space.claim(WORK, Retry.DEFAULT, Duration.ZERO).orElseThrow()) {
                        claim.reject("rejected by the benchmark");
                    }
                } else {
                    space.writeAfter(work, Duration.ofDays(1), TypedSpace.FOREVER);
                }
            }
        });
        long dead = space.dead(WORK).count();
        if (dead != count / 2) {
            throw new IllegalStateException("the space has " + dead + " dead entries instead of " + count / 2);
        }
        return Map.of();
    }

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        TypedSpace space = TypedSpace.of(server.space());
        List<Work> entries = IntStream.range(0, request.getInt("count"))
                .mapToObj(number -> work(-1 - number))
                .toList();
        space.writeAll(entries, TypedSpace.FOREVER);
        TimedLoops loop = TimedLoops.run(1, 0, thread -> (calls, none) -> {
            for (Work expected : entries) {
                long start = System.nanoTime();
                Optional<Work> found = call.remove(space);
                calls.recordSince(start);
                if (!found.equals(Optional.of(expected))) {
                    throw new IllegalStateException("expected entry " + expected.number() + ", but got " + found);
                }
            }
        });
        if (call.remove(space).isPresent()) {
            throw new IllegalStateException("a delayed or dead entry was returned");
        }
        return Map.of(
                MeasuredQuantity.ENTRIES, loop.perSecond(entries.size()),
                MeasuredQuantity.P50, loop.first().p50());
    }

    private static Work work(int number) {
        return new Work(number, QueueWorkload.item(Math.abs(number)));
    }
}
