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
import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ValueStore;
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
    private static final int SNAPSHOT_MICROS = 5_000;
    /** Percentage of the starts with two snapshots in which the newer one is damaged. */
    private static final int DAMAGED_PERCENT = 30;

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
    /** The snapshots on the disk, newest first. */
    private final Deque<SavedSnapshot> snapshots = new ArrayDeque<>();

    private int captures;
    private @Nullable SimulatedValueFiles files;
    private SimulatedValueFiles.@Nullable Store store;
    private @Nullable SimulatedHeap heap;
    /** The events of the network and the log that wait for the end of a pause. */
    private final Deque<Runnable> deferred = new ArrayDeque<>();

    /** A snapshot that reflects the given number of commands. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record SavedSnapshot(byte[] bytes, int applied) {}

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
                    heap == null ? JvmHeapBudget.ofThisProcess() : heap.newBudget(number, this::usage));
        }

        private SpaceUsage usage() {
            return service.usage();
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
    void useHeap(SimulatedHeap simulated) {
        heap = simulated;
    }

    /** Makes later processes of this host keep large values in files, and write short snapshots. */
    void keepValuesOnDisk() {
        files = new SimulatedValueFiles(kernel, consensus.hooks());
    }

    ValueStore values() {
        return store == null ? ValueStore.NONE : store;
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
        if (snapshots.size() > 1 && kernel.percent(DAMAGED_PERCENT)) {
            snapshots.removeFirst();
        }
        restore(snapshots.peekFirst());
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

    /** Saves a snapshot of the applied state to the simulated disk. A short one takes some time, in which a newer one may replace it. */
    void save() {
        Runnable write = capture();
        if (files == null) {
            write.run();
        } else {
            log().later(SNAPSHOT_MICROS, write);
        }
    }

    /** Captures a snapshot, and returns the task that writes it. */
    private Runnable capture() {
        SimulatedValueFiles.Store values = store;
        int applied = log().applied();
        if (values == null) {
            return () -> keep(new SavedSnapshot(bytesOf(log().replica().image()), applied), 1);
        }
        requireSameState();
        SimulatedValueFiles.Checkpoint checkpoint = values.checkpoint();
        CommandLog.Replica replica = log().replica();
        CommandLog.Snapshot image = values.isEmpty() ? replica.image() : replica.shortImage(checkpoint.named()::add);
        int capture = ++captures;
        return () -> {
            if (capture == captures) {
                values.sync(checkpoint);
                keep(new SavedSnapshot(bytesOf(image), applied), 2);
                values.collect(checkpoint);
            }
        };
    }

    private void keep(SavedSnapshot snapshot, int most) {
        snapshots.addFirst(snapshot);
        while (snapshots.size() > most) {
            snapshots.removeLast();
        }
    }

    /** Discards the saved snapshots that include commands that were lost. */
    void discardSnapshotOfLostCommands() {
        snapshots.removeIf(snapshot -> snapshot.applied > consensus.size());
    }

    /** Installs a snapshot from another replica that is further ahead. A short one comes with its files, and is kept. */
    void install(SimulatedHost from) {
        if (files == null || from.files == null) {
            restore(new SavedSnapshot(
                    bytesOf(from.log().replica().image()), from.log().applied()));
            return;
        }
        from.capture().run();
        captures++;
        keep(from.snapshots.getFirst(), 1);
        if (!consensus.hooks().installsBeforeValues()) {
            files.copyFrom(from.files);
        }
        restore(snapshots.getFirst());
    }

    /** Checks that this replica has the same state as the others had after the same commands. This reads all its values. */
    void requireSameState() {
        if (consensus.hooks().comparesReplicas() && log().applied() > 0) {
            consensus.requireSameState(log(), bytesOf(log().replica().image()));
        }
    }

    private static byte[] bytesOf(CommandLog.Snapshot image) {
        var bytes = new ByteArrayOutputStream();
        try {
            image.writeTo(bytes);
        } catch (IOException e) {
            throw new IllegalStateException("cannot write a snapshot to memory", e);
        }
        return bytes.toByteArray();
    }

    /** Gives the replica the state of a snapshot, or leaves it empty, with a new store for its large values. */
    private void restore(@Nullable SavedSnapshot snapshot) {
        store = files == null ? null : files.new Store();
        if (snapshot == null) {
            log().replica().keepValuesIn(values());
        } else {
            try {
                log().replica().restore(new ByteArrayInputStream(snapshot.bytes), values());
            } catch (IOException e) {
                throw new IllegalStateException("cannot read a snapshot that a replica wrote", e);
            }
            int skipped = consensus.hooks().skipsAfterSnapshot() ? 1 : 0;
            log().restored(Math.min(snapshot.applied + skipped, consensus.size()));
        }
        if (store != null) {
            store.takeOver();
            requireSameState();
        }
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
