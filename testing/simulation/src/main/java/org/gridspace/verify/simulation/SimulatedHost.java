package org.gridspace.verify.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.server.service.EngineFactory;
import org.gridspace.server.service.HostClock;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.service.SpaceService;
import org.gridspace.wire.ReplicaEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine that hosts a replica. It has a process that can be killed and restarted, a disk, and a wall clock
 * that can jump. The process can be paused, and the machine can sleep.
 */
final class SimulatedHost {
    private final SimulationKernel kernel;
    private final SimulatedConsensus consensus;
    private final EngineLimits limits;
    private final int number;
    private long wallAheadMillis;
    /** The total time for which the machine has slept, in which its monotonic clock was stopped. */
    private long sleptMillis;

    private long unreportedSleepMillis;
    private long frozenUntilMillis;
    private OptionalLong clockOffset = OptionalLong.empty();
    private @Nullable HostInstance process;
    private byte @Nullable [] savedSnapshot;
    private int savedAt;
    private Supplier<JvmHeapBudget> heaps = JvmHeapBudget::ofThisProcess;
    /** The events of the network and the log that wait for the end of a pause. */
    private final Deque<Runnable> deferred = new ArrayDeque<>();

    /** One run of the host process, from its start until it is killed. */
    private final class HostInstance implements LeadershipListener {
        final SpaceService service;
        final List<SimulatedServerEndpoint> connections = new ArrayList<>();
        private @Nullable SimulatedLog log;
        private boolean dead;

        HostInstance() {
            var engineFactory = new EngineFactory(kernel.bits(), limits, Polling.DEFAULT);
            var clock = new HostClock(
                    SimulatedHost.this::wallMillis,
                    () -> kernel.nowNanos() - TimeUnit.MILLISECONDS.toNanos(sleptMillis),
                    () -> kernel.nowMillis() - unreportedSleepMillis);
            service = new SpaceService(
                    engineFactory,
                    this::createLog,
                    clock,
                    this::alarm,
                    this,
                    SpaceAccessControl.unsecured(),
                    heaps.get());
        }

        private CommandLog createLog(CommandLog.Replica replica) {
            log = new SimulatedLog(
                    kernel, consensus, SimulatedHost.this, consensus.hooks().replica(replica));
            return log;
        }

        SimulatedLog log() {
            if (log == null) {
                throw new IllegalStateException(
                        "the simulated host's space service has not created its command log yet");
            }
            return log;
        }

        private Runnable alarm(long delayMillis, Runnable task) {
            var alarm = new Alarm(task);
            alarm.set(delayMillis);
            return () -> alarm.isCancelled = true;
        }

        /** A timer task, which is late by the time that the machine sleeps, and waits for the end of a pause. */
        private final class Alarm {
            private final Runnable task;
            private boolean isCancelled;

            Alarm(Runnable task) {
                this.task = task;
            }

            void set(long delayMillis) {
                long sleptBefore = sleptMillis;
                kernel.inMillis(delayMillis, () -> {
                    if (dead || isCancelled) {
                        return;
                    }
                    long lateMillis = Math.max(sleptMillis - sleptBefore, frozenUntilMillis - kernel.nowMillis());
                    if (lateMillis > 0) {
                        set(lateMillis);
                    } else {
                        task.run();
                    }
                });
            }
        }

        @Override
        public void closed() {
            List.copyOf(connections).forEach(SimulatedServerEndpoint::redirectToLeader);
        }
    }

    /** Creates a host whose process is not started yet. */
    SimulatedHost(SimulationKernel kernel, SimulatedConsensus consensus, EngineLimits limits, int number) {
        this.limits = limits;
        this.kernel = kernel;
        this.consensus = consensus;
        this.number = number;
    }

    int number() {
        return number;
    }

    boolean isUp() {
        return process != null;
    }

    /** Sets how far the wall clock is ahead. */
    void setWallAhead(long millis) {
        wallAheadMillis = millis;
    }

    long wallMillis() {
        return kernel.nowMillis() + wallAheadMillis;
    }

    /** Makes later processes of this host use a simulated heap instead of the JVM's. */
    void useHeap(SimulatedHeap heap) {
        heaps = heap::newBudget;
    }

    /** Runs a task now, or after the pause if the process is paused. Tasks keep their order. */
    void whenRunning(Runnable task) {
        if (deferred.isEmpty() && kernel.nowMillis() >= frozenUntilMillis) {
            task.run();
            return;
        }
        deferred.add(task);
        kernel.inMillis(
                Math.max(0, frozenUntilMillis - kernel.nowMillis()),
                () -> deferred.remove().run());
    }

    /** Stops the process for some time. The caller must not kill, elect or depose it meanwhile. */
    void pause(long millis) {
        frozenUntilMillis = kernel.nowMillis() + millis;
    }

    /** Like {@link #pause}, but the monotonic clock stops too. */
    void sleep(long millis, boolean isReported) {
        pause(millis);
        sleptMillis += millis;
        unreportedSleepMillis += isReported ? 0 : millis;
    }

    /** Returns the offset of the wall clock that is stored on the simulated disk. */
    OptionalLong clockOffset() {
        return clockOffset;
    }

    void storeClockOffset(long millis) {
        clockOffset = OptionalLong.of(millis);
    }

    SpaceService service() {
        return up().service;
    }

    SimulatedLog log() {
        return up().log();
    }

    private HostInstance up() {
        if (process == null) {
            throw new IllegalStateException("replica " + number + " is down");
        }
        return process;
    }

    /** Starts the process, which restores its last snapshot, if any, and replays the log from there. */
    void start() {
        var started = new HostInstance();
        process = started;
        byte[] snapshot = savedSnapshot;
        if (snapshot != null) {
            restore(started.log(), snapshot, Math.min(savedAt + skipped(), consensus.size()));
        }
        started.service.start();
    }

    /** Simulates SIGKILL. */
    void kill() {
        HostInstance killed = up();
        process = null;
        killed.dead = true;
        SimulatedLog log = killed.log();
        killed.service.close();
        consensus.left(log);
        List.copyOf(killed.connections).forEach(SimulatedServerEndpoint::processDied);
    }

    /** Saves a snapshot of the applied state to the simulated disk. */
    void save() {
        savedSnapshot = snapshotOf(log());
        savedAt = log().applied();
    }

    /** Discards the saved snapshot if it includes commands that were lost. */
    void discardSnapshotOfLostCommands() {
        if (savedAt > consensus.size()) {
            savedSnapshot = null;
            savedAt = 0;
        }
    }

    /** Installs a snapshot from another replica that is further ahead. */
    void install(SimulatedHost from) {
        SimulatedLog theirs = from.log();
        restore(log(), snapshotOf(theirs), Math.min(theirs.applied() + skipped(), consensus.size()));
    }

    private int skipped() {
        return consensus.hooks().skipsAfterSnapshot() ? 1 : 0;
    }

    private static byte[] snapshotOf(SimulatedLog log) {
        var bytes = new ByteArrayOutputStream();
        try {
            log.replica().image().writeTo(bytes);
        } catch (IOException e) {
            throw new IllegalStateException("cannot write a snapshot to memory", e);
        }
        return bytes.toByteArray();
    }

    private static void restore(SimulatedLog log, byte[] snapshot, int upTo) {
        try {
            log.replica().restore(new ByteArrayInputStream(snapshot));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read a snapshot that a replica wrote", e);
        }
        log.restored(upTo);
    }

    /**
     * Accepts a client connection, or returns {@code false} if the process is down.
     *
     * @param places supplies the replica addresses that this host knows
     */
    boolean accept(SimulatedConnection link, Supplier<List<ReplicaEndpoint>> places) {
        HostInstance present = process;
        if (present == null) {
            return false;
        }
        var end = new SimulatedServerEndpoint(this, link, present.service, present.connections, places);
        present.connections.add(end);
        link.server(end);
        return true;
    }
}
