package org.gridspace.server.replication.log;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.Errors;
import org.gridspace.server.replication.disk.CommandFormat;
import org.gridspace.server.replication.disk.EntryFormat;
import org.gridspace.server.replication.disk.LogBatch;
import org.gridspace.server.replication.disk.SnapshotFile;
import org.gridspace.server.replication.disk.StorageDamaged;
import org.gridspace.server.replication.disk.WholeSnapshot;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * The log of one space in a Raft group: durable alone, replicated with others. Commands gather while a batch is on its way; one entry
 * carries them all. A batch that fails, or stays away for {@value #PATIENCE_SECONDS} s, makes the replica follow; it leads again when an
 * empty batch, behind whatever is still on its way, has been applied.
 *
 * <p>Confined to the space's thread, except for what the state machine calls; those methods say so.
 */
public final class RatisLog implements CommandLog {
    private static final Logger LOG = System.getLogger(RatisLog.class.getName());
    private static final int PATIENCE_SECONDS = 10;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    private static final long PROOF_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CHECK_MILLIS = 500;
    private static final int BATCH_BYTES = EntryFormat.ENTRY_BYTES / 2;

    /** How a log speaks to the Raft group; {@code RaftHost} has the one that speaks to Ratis. */
    public interface Group {
        /** Opens the group in the background. */
        void open();

        /** Writes an entry; the future fails, or holds false, if that's uncertain. */
        CompletableFuture<Boolean> write(ByteString entry, SpaceMachine.EntryMessage message) throws IOException;

        /** Whether this replica votes alone. */
        boolean isAlone();

        /** Whether this replica leads, for all that it knows. */
        boolean leads();

        /** Runs the task on any thread when it is proven that this replica leads. */
        void prove(Runnable proven);

        /** Forgets what is to be proven. */
        void forget();

        /** Who keeps replicas. */
        List<Member> members();

        /** A snapshot was written. */
        void snapshotWritten();

        /** The group has ended here by itself: because this host was removed from it, or else for that reason. */
        void ended(Exception otherwise);

        /** Closes the group in the background. */
        void close();
    }

    private final UUID space;
    private final Executor thread;
    private final Replica replica;
    private final CommandFormat format;
    private final HostServices host;
    private final Consumer<Exception> failure;
    private final SpaceMachine machine;
    private final SnapshotWriter snapshots;
    private final Ascent ascent;
    private final IntConsumer risen;
    private final Group group;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final long writer;

    private LogBatch gathering = LogBatch.gathering(0);
    private final Deque<LogBatch> sealed = new ArrayDeque<>();
    private final Deque<LogBatch> onTheirWay = new ArrayDeque<>();
    private List<Runnable> unproven = new ArrayList<>();
    private List<Runnable> beingProven = List.of();
    private long provingSince;
    private long round;
    private long epoch;
    private long number;
    private boolean leads;
    private boolean flushing;
    private boolean watched;
    private volatile int level = Facts.FIRST;
    private volatile boolean closed;

    public RatisLog(ReplicaContext context, HostServices host, Groups groups) {
        this.space = context.space();
        this.thread = context.thread();
        this.replica = context.replica();
        this.format = context.format();
        this.failure = context.failure();
        this.host = host;
        this.ascent = new Ascent(replica);
        this.risen = context.risen();
        this.writer = UUID.randomUUID().getMostSignificantBits();
        this.machine = new SpaceMachine(this, host.snapshots(space), host.forcesLater());
        this.snapshots = new SnapshotWriter(this, machine, host);
        this.group = groups.group(this);
    }

    /** Makes the group that a log writes to. */
    @FunctionalInterface
    public interface Groups {
        Group group(RatisLog log);
    }

    @Override
    public void start() {
        started.complete(null);
        group.open();
    }

    @Override
    public void submit(Command command, long nowMillis, Receiver receiver) {
        if (!leads) {
            return;
        }
        gathering.add(command, nowMillis, format.encode(command, level), receiver);
        if (gathering.size() >= BATCH_BYTES) {
            sealed.add(gathering);
            gathering = LogBatch.gathering(epoch);
        }
        flushLater();
    }

    @Override
    public void confirm(Runnable task) {
        if (!leads) {
            return;
        }
        if (group.isAlone()) {
            task.run();
        } else if (!gathering.isEmpty()) {
            gathering.afterwards(task);
        } else {
            unproven.add(task);
            flushLater();
        }
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public Disk disk() {
        return Disk.of(Objects.requireNonNull(host.snapshots(space).getParent()));
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            leads = false;
            drop();
            group.close();
        }
    }

    // ----- sending

    /** Everything that this turn of the thread submits goes together. */
    private void flushLater() {
        if (!flushing) {
            flushing = true;
            execute(this::flush, () -> {});
        }
    }

    private void flush() {
        flushing = false;
        while (leads && onTheirWay.size() < host.pipeline() && !(sealed.isEmpty() && gathering.isEmpty())) {
            LogBatch next = sealed.poll();
            if (next == null) {
                next = gathering;
                gathering = LogBatch.gathering(epoch);
            }
            send(next);
        }
        if (leads && beingProven.isEmpty() && !unproven.isEmpty()) {
            beingProven = unproven;
            unproven = new ArrayList<>();
            prove();
        }
    }

    private void send(LogBatch batch) {
        batch.sentAt(System.nanoTime());
        onTheirWay.add(batch);
        watch();
        List<ByteString> entries = EntryFormat.entries(batch, writer, number++);
        for (int i = 0; i < entries.size(); i++) {
            boolean last = i == entries.size() - 1;
            try {
                group.write(entries.get(i), new SpaceMachine.EntryMessage(entries.get(i), last ? batch : null))
                        .whenComplete((written, e) -> {
                            if (e != null || !written) {
                                execute(() -> uncertain(batch.epoch(), batch.isMarker()), () -> {});
                            }
                        });
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.DEBUG, "space " + space + ": a batch wasn't accepted", e);
                uncertain(batch.epoch(), batch.isMarker());
                return;
            }
        }
    }

    // ----- proofs

    private void prove() {
        long asked = ++round;
        provingSince = System.nanoTime();
        watch();
        group.prove(() -> execute(() -> proven(asked), () -> {}));
    }

    private void proven(long asked) {
        if (!leads || asked != round) {
            return;
        }
        round++;
        List<Runnable> tasks = beingProven;
        beingProven = List.of();
        tasks.forEach(Runnable::run);
        if (!unproven.isEmpty()) {
            flushLater();
        }
    }

    // ----- being certain, or not

    private void watch() {
        if (!watched) {
            watched = true;
            host.after(CHECK_MILLIS, () -> execute(this::check, () -> {}));
        }
    }

    private void check() {
        watched = false;
        long now = System.nanoTime();
        LogBatch oldest = onTheirWay.peek();
        if (oldest != null && now - oldest.sentNanos() > PATIENCE_NANOS) {
            LOG.log(
                    Level.WARNING,
                    "space " + space + ": a batch of " + oldest.items().size() + " commands has been on its way for "
                            + PATIENCE_SECONDS + " s");
            uncertain(oldest.epoch(), oldest.isMarker());
        } else if (leads && !beingProven.isEmpty() && now - provingSince > PROOF_NANOS) {
            group.forget();
            prove();
        }
        if (!onTheirWay.isEmpty() || !beingProven.isEmpty()) {
            watch();
        }
    }

    /** What became of a batch isn't known. */
    private void uncertain(long ofEpoch, boolean marker) {
        if (closed || ofEpoch != epoch) {
            return;
        }
        if (leads || marker) {
            LOG.log(
                    Level.INFO,
                    "space " + space + ": what became of commands isn't known; the replica follows until it is");
            follow();
            host.after(CHECK_MILLIS, () -> execute(this::leadAgain, () -> {}));
        }
    }

    /** If it leads all the same, a marker shows when everything before is settled. */
    private void leadAgain() {
        if (!closed && !leads && onTheirWay.isEmpty() && group.leads()) {
            send(LogBatch.marker(epoch));
        }
    }

    private void follow() {
        epoch++;
        drop();
        if (leads) {
            leads = false;
            replica.follows();
        }
    }

    private void lead() {
        epoch++;
        gathering = LogBatch.gathering(epoch);
        leads = true;
        ascent.begin();
        replica.leads();
        if (group.isAlone()) {
            ascent.rise(host.level());
        }
    }

    private void drop() {
        gathering = LogBatch.gathering(epoch);
        sealed.clear();
        onTheirWay.clear();
        unproven.clear();
        beingProven = List.of();
        round++;
        group.forget();
    }

    // ----- what the state machine has executed on the space's thread

    public void ready() {
        if (!closed) {
            follow();
            LOG.log(Level.INFO, "space " + space + ": this replica leads");
            lead();
        }
    }

    public void deposed() {
        if (!closed) {
            follow();
        }
    }

    /** The Raft group has ended here. If nobody has asked for that, this host was removed, or one of Ratis' threads has failed, and nothing would ever be answered again. */
    void ended() {
        deposed();
        if (!closed && !host.isClosing()) {
            group.ended(new IOException("space " + space + ": its log has stopped, as after an error within it"));
        }
    }

    public void apply(LogBatch batch) {
        if (closed) {
            return;
        }
        for (LogBatch.Item item : batch.items()) {
            Outcome outcome = replica.apply(item.command(), item.nowMillis());
            Receiver receiver = item.receiver();
            if (receiver != null && leads && batch.epoch() == epoch) {
                receiver.applied(outcome, item.nowMillis());
            }
        }
        noteLevel();
        if (batch.epoch() == epoch) {
            settled(batch);
        }
    }

    private void noteLevel() {
        if (replica.level() != level) {
            level = replica.level();
            risen.accept(level);
        }
    }

    /** All members can follow to this level. */
    public void rise(int all) {
        if (leads) {
            ascent.rise(all);
        }
    }

    /**
     * Lets nothing rise while a host becomes a member; on another thread than the space's.
     *
     * @param newest the newest level that the host can follow
     * @throws IOException if it can't follow the space
     */
    public void admit(HostPeer newcomer, int newest) throws IOException {
        onThread(() -> ascent.admit(newcomer, newest));
    }

    /** What {@link #admit} began is over. */
    public void admitted() {
        execute(ascent::admitted, () -> {});
    }

    private void settled(LogBatch batch) {
        onTheirWay.remove(batch);
        if (batch.isMarker()) {
            lead();
            return;
        }
        batch.afterwards().forEach(Runnable::run);
        flush();
    }

    void applied(long term, long index, int cost, boolean complete) {
        if (!closed) {
            machine.reached(term, index);
            snapshots.grown(term, index, cost, complete);
        }
    }

    void restore(WholeSnapshot snapshot) throws IOException {
        if (closed) {
            return;
        } else if (snapshot.engine() != null) {
            replica.adopt(snapshot.engine());
        } else {
            read(snapshot.file());
        }
        snapshots.restored(snapshot.file().bytes());
        noteLevel();
    }

    private void read(SnapshotFile snapshot) throws IOException {
        try (InputStream image = snapshot.image()) {
            replica.restore(image);
        } catch (IOException | RuntimeException e) {
            throw new StorageDamaged(
                    snapshot.path(),
                    "its checksum is right, but it isn't a state that this program reads (" + e + ")",
                    SnapshotFile.REMEDY);
        }
    }

    /** Restores a new replica's state, while Ratis reads the log that follows: what that has applied waits for this thread. */
    void restoreSoon(WholeSnapshot snapshot) {
        execute(
                () -> {
                    try {
                        restore(snapshot);
                    } catch (IOException e) {
                        giveUp(e);
                    }
                },
                () -> {});
    }

    Image image() {
        return replica.image();
    }

    // ----- from any thread

    /** The space's level, as far as it is applied here. */
    public int level() {
        return level;
    }

    public UUID space() {
        return space;
    }

    public SpaceMachine machine() {
        return machine;
    }

    CommandFormat format() {
        return format;
    }

    public Group group() {
        return group;
    }

    /** These keep the space from here on. */
    void remember(List<HostPeer> members) throws IOException {
        host.membersAre(space, members);
    }

    /** Who keeps replicas, or who leads, has changed. */
    public void membersChanged() {
        execute(
                () -> {
                    if (!closed) {
                        replica.members(group.members());
                    }
                },
                () -> {});
    }

    /** This replica can't go on. Only the first reason is told. */
    public void failed(Exception cause) {
        execute(() -> giveUp(cause), () -> {});
    }

    private void giveUp(Exception cause) {
        if (!closed) {
            follow();
            close();
            failure.accept(cause);
        }
    }

    /** Runs a task on the space's thread, or the other one here if that has ended. Nothing that the task throws leaves it. */
    @SuppressWarnings("checkstyle:IllegalCatch") // event loops go on after errors
    public void execute(Runnable task, Runnable orElse) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    broken(e);
                }
            });
        } catch (RejectedExecutionException e) {
            orElse.run();
        }
    }

    /** The replica has thrown: its state may be wrong, and nothing is applied to it any more. */
    private void broken(Throwable e) {
        Errors.tell(e);
        LOG.log(Level.ERROR, "space " + space + ": the replica failed and stops", e);
        if (!closed) {
            leads = false;
            close();
            failure.accept(e instanceof Exception exception ? exception : new IllegalStateException(e));
        }
    }

    /** Waits until the owner has called {@link #start}. */
    void awaitStart() throws IOException {
        await(started);
    }

    /** Runs a task on the space's thread and waits for it; not to be called on that thread. */
    void onThread(Task task) throws IOException {
        var done = new CompletableFuture<Void>();
        execute(
                () -> {
                    try {
                        task.run();
                        done.complete(null);
                    } catch (IOException | RuntimeException e) {
                        done.completeExceptionally(e);
                    }
                },
                () -> done.completeExceptionally(new IOException("the space has ended")));
        await(done);
    }

    private void await(CompletableFuture<Void> done) throws IOException {
        try {
            done.get(1, TimeUnit.HOURS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            throw new IOException("space " + space + " failed", e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("space " + space + " wasn't started, or doesn't answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while space " + space + " started", e);
        }
    }

    /** Something that may fail to read. */
    @FunctionalInterface
    public interface Task {
        void run() throws IOException;
    }
}
