package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.task.TaskAttempt;
import org.jspecify.annotations.Nullable;

/**
 * One space that this worker takes tasks from: as many takes are out as there is room for tasks. When the space is lost, its
 * tasks are dropped and it is tried again every second for as long as a tracker lists it. Thread-safe.
 */
final class SpaceFeed {
    private static final Logger LOG = System.getLogger(SpaceFeed.class.getName());
    private static final int MOST_PENDING = 16;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final String AWAY = "can't be reached";
    private static final String DENIED = "doesn't let this worker run its tasks";
    private static final String FULL = "lets nobody wait for tasks";

    private final TaskLine line;
    private final ChildJava usual;
    private final @Nullable Query<LaterTaskEntry> wanted;
    private final List<LaterFeed<?>> later;
    private final GuestFeed guests;
    private final Holds holds;
    private final JobBoard.@Nullable Shared sharing;
    private final List<ChildJava> javas;
    private final KnownJobs jobs;
    private final Set<PendingMatch<Held<LaterTaskEntry>>> asking =
            new LinkedHashSet<>(); // guarded by this, as all below
    private SpaceAddress address;
    private @Nullable SpaceClient client;
    private @Nullable JobBoard board;
    private int reserved; // takes that are just being asked for
    private long triedAtNanos;
    private boolean connecting;
    private String complaint = "";
    private boolean closed;

    /**
     * For one space.
     *
     * @param onOver hears of jobs that this worker has no more to do with
     * @param usual the Java that most tasks run on
     * @param later others, for tasks that are compiled for them
     * @param sharing null if it takes whatever comes first
     */
    SpaceFeed(
            SpaceAddress address,
            TaskLine line,
            Consumer<JobRun> onOver,
            ChildJava usual,
            List<LaterJava> later,
            Holds holds,
            JobBoard.@Nullable Shared sharing) {
        this.usual = usual;
        this.wanted = usual.query().orElse(null);
        this.later = TaskKind.rarer(usual, later).stream()
                .<LaterFeed<?>>map(kind -> new LaterFeed<>(this, kind))
                .toList();
        this.javas = Stream.concat(Stream.of(usual), later.stream()).toList();
        this.sharing = sharing;
        this.guests = new GuestFeed(this, usual::query, usual, line, holds.longest());
        this.address = address;
        this.line = line;
        this.jobs = new KnownJobs(this, line, onOver);
        this.holds = holds;
        this.triedAtNanos = System.nanoTime() - RETRY_NANOS;
    }

    Holds holds() {
        return holds;
    }

    /** Looks after the space's jobs, if there are any; doesn't wait. */
    void beat() {
        JobBoard its;
        synchronized (this) {
            its = board;
        }
        if (its != null && its.isBusy()) {
            its.beat();
        }
    }

    private void leaveBoard() {
        JobBoard its;
        synchronized (this) {
            its = board;
            board = null;
        }
        if (its != null) {
            its.close();
        }
    }

    /** It is listed, there. */
    synchronized void listed(SpaceAddress at) {
        address = at;
    }

    /** Whether it is connected: such a feed goes on even if no tracker lists it any more. */
    synchronized boolean isConnected() {
        return client != null;
    }

    /** Connects, on a thread of its own, if it isn't and the last attempt was a while ago. */
    synchronized void connectIfDue(long now) {
        if (client != null || connecting || closed || now - triedAtNanos < RETRY_NANOS) {
            return;
        }
        connecting = true;
        triedAtNanos = now;
        var thread = new Thread(this::connect, "gridspace-connect-" + address.name());
        thread.setDaemon(true);
        thread.start();
    }

    private void connect() {
        SpaceAddress target;
        synchronized (this) {
            target = address;
        }
        SpaceClient fresh = null;
        try {
            fresh = SpaceClient.connect(target);
            LOG.log(Level.INFO, "Takes tasks from space " + target);
        } catch (IOException | RuntimeException e) {
            complain(AWAY, target, e);
        }
        boolean unwanted;
        synchronized (this) {
            connecting = false;
            unwanted = closed;
            if (!closed && fresh != null) {
                client = fresh;
                board = sharing == null ? null : new JobBoard(this, fresh, sharing, javas);
                complaint = "";
            }
        }
        if (unwanted && fresh != null) {
            fresh.close();
        } else {
            adjust();
            beat();
        }
    }

    private void complain(String what, SpaceAddress target, Throwable why) {
        boolean first;
        synchronized (this) {
            first = !what.equals(complaint) && !closed;
            complaint = what;
        }
        if (first) {
            LOG.log(Level.WARNING, "Space " + target + " " + what + ", trying on: " + why);
        }
    }

    /** Has as many takes out as there's room in the line. */
    void adjust() {
        List<PendingMatch<Held<LaterTaskEntry>>> surplus = new ArrayList<>();
        SpaceClient at = null;
        int missing = 0;
        boolean isPicked = sharing != null && sharing.picker().hasChoice();
        synchronized (this) {
            int room = closed || isPicked ? 0 : Math.min(MOST_PENDING, line.room());
            while (asking.size() > room) {
                PendingMatch<Held<LaterTaskEntry>> one = asking.iterator().next();
                asking.remove(one);
                surplus.add(one);
            }
            if (client != null && !closed) {
                at = client;
                missing = Math.max(0, room - asking.size() - reserved);
                reserved += missing;
            }
        }
        surplus.forEach(PendingMatch::withdraw);
        if (at == null) {
            return;
        }
        guests.adjust(at);
        boolean hasRoom = !isPicked && line.room() > 0;
        if (hasRoom) { // what is asked for first comes first, and may take the only slot
            for (LaterFeed<?> one : later) {
                if (one.isFirst()) {
                    one.ask(at);
                }
            }
        }
        for (int i = 0; i < missing; i++) {
            ask(at);
        }
        if (hasRoom) {
            for (LaterFeed<?> one : later) {
                one.ask(at);
            }
        }
    }

    private void ask(SpaceClient at) {
        long holdMillis = holds.after(0);
        PendingMatch<Held<LaterTaskEntry>> match =
                wanted == null ? null : at.takeHeldBy(wanted, Long.MAX_VALUE, holdMillis);
        synchronized (this) {
            reserved--;
            if (match == null) {
                return;
            }
            asking.add(match);
        }
        match.future().whenComplete((found, failure) -> answered(at, match, holdMillis, found, failure));
    }

    private void answered(
            SpaceClient at,
            PendingMatch<Held<LaterTaskEntry>> match,
            long holdMillis,
            @Nullable Optional<Held<LaterTaskEntry>> found,
            @Nullable Throwable failure) {
        synchronized (this) {
            asking.remove(match);
        }
        if (failure
                instanceof RequestRefused) { // it's there, and full: what runs goes on, and the heartbeat asks again
            complain(RequestRefused.denialOf(failure) == null ? FULL : DENIED, at.address(), failure);
        } else if (failure != null) {
            broken(at, failure);
        } else if (found != null && found.isPresent()) {
            var task = new HeldTask(this, found.get(), found.get().entry().asTask(), usual);
            task.heldFor(holdMillis);
            taken(task);
        }
    }

    /** Says so if a right is what another question for tasks has failed for. */
    void unanswered(SpaceClient at, @Nullable Throwable failure) {
        if (failure != null && RequestRefused.denialOf(failure) != null) {
            complain(DENIED, at.address(), failure);
        }
    }

    /** A task has come: it is run soon, or given back if there's no room for it. Answers which. */
    boolean taken(HeldTask task) {
        boolean fits = line.offer(task);
        if (fits) {
            adjust(); // with many slots not all takes are out at once
        } else {
            task.release(); // taken too much: from several spaces, for several Javas, or while a withdrawal was on
            // its way
        }
        return fits;
    }

    /** The space is lost: its tasks are run elsewhere, or nowhere. */
    private void broken(SpaceClient which, Throwable why) {
        SpaceAddress at;
        synchronized (this) {
            if (client != which) {
                return;
            }
            client = null;
            at = address;
            triedAtNanos = System.nanoTime();
            asking.clear();
        }
        if (!which.isClosed()) { // by the end of this process, maybe
            complain(AWAY, at, why);
        }
        for (HeldTask task : line.inHand()) {
            if (task.feed() == this) {
                task.stop(HeldTask.Stop.LOST);
            }
        }
        later.forEach(LaterFeed::stop);
        guests.stop();
        leaveBoard();
        jobs.forget();
        which.close();
    }

    /** The client, while the space is there. */
    synchronized @Nullable SpaceClient client() {
        return client;
    }

    /** Those that it has to do with there. */
    KnownJobs jobs() {
        return jobs;
    }

    /** Waits for the word that the task is cancelled, and says who runs it. */
    void watch(HeldTask task, String worker) {
        SpaceClient at = client();
        TaskEntry entry = task.entry();
        if (at != null && entry.job != null && entry.number != null) {
            task.watchedBy(at.read(ControlEntry.cancelTask(entry.job, entry.number), Long.MAX_VALUE));
            JobRun job = jobs.known(entry.job);
            if (job != null) {
                TaskAttempt attempt = TaskAttempt.template(entry.job, entry.number);
                attempt.worker = worker;
                task.shownBy(at.write(attempt, job.resultLeaseMillis()));
            }
        }
    }

    /** Asks for nothing any more. */
    void stopAsking() {
        synchronized (this) {
            closed = true;
        }
        later.forEach(LaterFeed::stop);
        guests.stop();
        leaveBoard();
        adjust();
    }

    /** Ends the session: whatever is still held through it goes back. */
    void close() {
        stopAsking();
        SpaceClient at;
        synchronized (this) {
            at = client;
            client = null;
        }
        if (at != null) {
            at.close();
        }
    }

    @Override
    public synchronized String toString() {
        return address.toString();
    }
}
