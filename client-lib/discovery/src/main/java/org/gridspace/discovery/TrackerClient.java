package org.gridspace.discovery;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import net.jini.core.lookup.ServiceRegistrar;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/** Makes remote calls to trackers in parallel and with a timeout. Thread-safe. */
final class TrackerClient implements AutoCloseable {
    /** The timeout for one call, and the time to wait for further answers after the first one. */
    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final Logger LOG = System.getLogger(TrackerClient.class.getName());

    private static final long IDLE_THREAD_SECONDS = 2;

    private final ExecutorService threads = onDemandThreads("gridspace-tracker-call");

    /**
     * The merged answers of the trackers.
     *
     * @param members the members, ordered by kind, name and ID
     * @param answers the number of trackers that have answered
     * @param isSplit whether two of the trackers belong to different grids, judging by the spaces in their answers
     */
    record MemberList(List<FoundMember> members, int answers, boolean isSplit) {}

    /** Returns a pool that starts threads as needed, and keeps none while the process is idle. */
    static ExecutorService onDemandThreads(String name) {
        return new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_THREAD_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.numbered(name));
    }

    /**
     * Sends a query to all given trackers. Waits at most {@code firstNanos} for the first answer.
     *
     * @param sessions returns the session with a tracker, or an empty optional if Jini calls must be used
     */
    MemberList queryMembers(
            ServiceRegistrar[] registrars,
            Function<ServiceRegistrar, Optional<TrackerSession>> sessions,
            MemberQuery query,
            long firstNanos) {
        CompletionService<List<FoundMember>> calls = new ExecutorCompletionService<>(threads);
        List<Future<List<FoundMember>>> open = new ArrayList<>();
        for (ServiceRegistrar registrar : registrars) {
            Optional<TrackerSession> session = sessions.apply(registrar);
            open.add(calls.submit(() -> session.isPresent()
                    ? session.get().query(MemberQuery.TOPIC, query.parameters())
                    : Registrations.of(registrar, query)));
        }
        Map<UUID, FoundMember> members = new HashMap<>();
        List<Set<UUID>> spaces = new ArrayList<>();
        int answers = 0;
        long deadline = System.nanoTime() + firstNanos;
        try {
            for (int ended = 0; ended < registrars.length; ended++) {
                Future<List<FoundMember>> next = calls.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (next == null) {
                    break;
                }
                List<FoundMember> answer = answer(next);
                if (answer != null) {
                    deadline = answers == 0 ? System.nanoTime() + TIMEOUT_NANOS : deadline;
                    answers++;
                    spaces.add(TrackerHints.spaces(answer));
                    answer.forEach(member -> members.merge(
                            member.info().id(), member, (a, b) -> a.since().isBefore(b.since()) ? b : a));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        open.forEach(call -> call.cancel(true));
        return new MemberList(
                query.select(members.values()),
                answers,
                spaces.stream()
                        .anyMatch(
                                one -> spaces.stream().anyMatch(other -> TrackerHints.areDifferentGrids(one, other))));
    }

    private static @Nullable List<FoundMember> answer(Future<List<FoundMember>> done) throws InterruptedException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            LOG.log(Level.DEBUG, "Cannot get the list of members from a tracker", e);
            return null;
        }
    }

    /** Makes a remote call. Returns an empty optional if the call fails or times out. */
    <T> Optional<T> call(Callable<T> task) {
        Future<T> answer = threads.submit(task);
        try {
            return Optional.of(answer.get(TIMEOUT_NANOS, TimeUnit.NANOSECONDS));
        } catch (ExecutionException | TimeoutException e) {
            answer.cancel(true);
            LOG.log(Level.DEBUG, "A call to a tracker failed or timed out", e);
            return Optional.empty();
        } catch (InterruptedException e) {
            answer.cancel(true);
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
