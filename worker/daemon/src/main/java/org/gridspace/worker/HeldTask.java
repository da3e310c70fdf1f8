package org.gridspace.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.ScopedSession;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.StandingLock;
import org.gridspace.job.AttestedResultEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.GrantedTaskEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.task.SubtaskResult;
import org.gridspace.vocabulary.Moment;
import org.gridspace.worker.sandbox.TaskRunner;
import org.jspecify.annotations.Nullable;

/** A task that this worker took, until its hold is committed, released or lost. Thread-safe. */
final class HeldTask {
    /** Why a task is to end before its end. */
    enum Stop {
        /** Its master cancelled it: the space is told so. */
        CANCELLED,
        /** Its job is gone: the task goes, too. */
        JOB_OVER,
        /** The hold is lost, or the space: somebody else runs it. */
        LOST,
        /** The worker ends, or its machine is needed: the task goes back. */
        WORKER_ENDS
    }

    /** More may take longer on its way than a brief hold lasts. */
    private static final int QUICK_BYTES = 32 << 10;

    private final SpaceFeed feed;
    private final Held<?> held;
    private final TaskEntry entry;
    private final ChildJava java;
    private final long takenAtNanos = System.nanoTime();
    private final Object renewing = new Object(); // renewals leave in the order in which they were decided
    private Moment renewed = Moment.now(); // guarded by renewing, as the next two
    private long grantedMillis = Long.MAX_VALUE;
    private boolean isBound;
    private @Nullable OwnerSecret owner; // confined to its slot, as the next one
    private boolean isProofChecked;
    private @Nullable TaskRunner child; // guarded by this, as all below
    private @Nullable Printout printout;
    private @Nullable Stop stop;
    private @Nullable PendingMatch<ControlEntry> watch;
    private @Nullable StandingLock parentsEnd;
    private @Nullable CompletableFuture<SpaceLease> sign;

    private long confirmedAtNanos = takenAtNanos;
    private long startedAtNanos;
    private boolean running;
    private boolean finished;

    /**
     * A task just taken.
     *
     * @param entry what the hold is on, as a task
     * @param java on which it is to run
     */
    HeldTask(SpaceFeed feed, Held<?> held, TaskEntry entry, ChildJava java) {
        this.feed = feed;
        this.held = held;
        this.entry = entry;
        this.java = java;
    }

    SpaceFeed feed() {
        return feed;
    }

    TaskEntry entry() {
        return entry;
    }

    ChildJava java() {
        return java;
    }

    /** The secret of this worker's user, if he has written the task. Asked by its slot, which so checks the proof once. */
    @Nullable
    OwnerSecret owner() {
        if (!isProofChecked) {
            owner = java.admission().ownerOf(entry);
            isProofChecked = true;
        }
        return owner;
    }

    /** Whether it needs more than every worker has. */
    boolean isLater() {
        return held.entry() instanceof LaterTaskEntry;
    }

    /** Whether its result is to be compared with other workers'. */
    boolean isOfQuorum() {
        JobRun job = held.entry() instanceof GrantedTaskEntry && entry.job != null
                ? feed.jobs().known(entry.job)
                : null;
        return job != null && job.card().hasQuorum();
    }

    /** What it has others do, as an entry that nobody takes who couldn't run this one. */
    Entry alike(TaskEntry part) {
        return held.entry() instanceof LaterTaskEntry its ? LaterTaskEntry.of(part, its.java) : part;
    }

    /** The number of the master's task that it is, or is a part of. */
    @Nullable
    Integer numberOfMaster() {
        return entry().subtask == null ? entry().number : entry().root;
    }

    long waitedNanos(long now) {
        return now - takenAtNanos;
    }

    /** The task is about to run in that child, which dies if the task is stopped. False if it is stopped already. */
    synchronized boolean begin(TaskRunner in) {
        if (stop != null) {
            return false;
        }
        child = in;
        running = true;
        startedAtNanos = System.nanoTime();
        return true;
    }

    /** What it prints goes there. */
    synchronized void printsTo(Printout paper) {
        printout = paper;
    }

    /** The worker has something to say to its master, in one line. */
    void remark(String line) {
        Printout paper = printout();
        if (paper != null) {
            paper.remark(line);
        }
    }

    private synchronized @Nullable Printout printout() {
        return printout;
    }

    /** Sends what it has printed so far, if there's something; doesn't wait. */
    void sendOutput() {
        Printout paper = printout();
        if (paper != null) {
            paper.beat();
        }
    }

    /** It no longer runs in its child. Answers why it was stopped, if it was. */
    synchronized @Nullable Stop end() {
        child = null;
        running = false;
        return stop;
    }

    synchronized @Nullable Stop stopped() {
        return stop;
    }

    /** Stops it for the first reason that comes; kills its child if it runs. */
    void stop(Stop why) {
        TaskRunner victim;
        synchronized (this) {
            if (stop != null || finished) {
                return;
            }
            stop = why;
            victim = child;
        }
        if (victim != null) {
            victim.close();
        }
    }

    /** How long it has been running, 0 if it doesn't. */
    synchronized long ranNanos(long now) {
        return running ? now - startedAtNanos : 0;
    }

    /**
     * Renews the hold when a third of it is over, this machine's sleep included; a hold that the space hasn't confirmed for its whole length, while
     * it could be asked, is lost.
     */
    void renewIfDue(Moment now) {
        Holds holds = feed.holds();
        boolean expired;
        synchronized (this) {
            if (finished || stop == Stop.LOST) {
                return;
            }
            expired = now.nanos() - confirmedAtNanos > holds.longest() * 1_000_000;
        }
        synchronized (renewing) {
            // The heartbeat's pace is a third of the briefest hold, and may be a little early.
            long due = grantedMillis < holds.longest() ? grantedMillis / 4 : holds.longest() / 3;
            if (now.nanosSince(renewed) < due * 1_000_000) {
                return;
            } else if (!expired) {
                renew(now, isBound ? holds.longest() : holds.after(waitedNanos(now.nanos()) / 1_000_000));
                return;
            }
        }
        stop(Stop.LOST);
    }

    private void renew(Moment now, long millis) {
        renewed = now;
        grantedMillis = millis;
        held.renew(millis).whenComplete((done, failure) -> {
            if (failure == null) {
                confirmed(now.nanos());
            } else if (!isFinished()) {
                feed.holds().lost();
                stop(Stop.LOST);
            }
        });
    }

    private synchronized boolean isFinished() {
        return finished;
    }

    /** It was taken with a hold of that length, and not with the longest. */
    void heldFor(long millis) {
        synchronized (renewing) {
            grantedMillis = millis;
        }
    }

    /** These lines of it are about to leave. */
    void sends(OutputEntry lines) {
        if (lines.text != null && lines.text.length() > QUICK_BYTES) {
            bind();
        }
    }

    /** It's about to do what others notice, or what takes the network long: from now on it has the longest hold. */
    private void bind() {
        synchronized (renewing) {
            isBound = true;
            if (grantedMillis != Long.MAX_VALUE && grantedMillis < feed.holds().longest()) {
                renew(Moment.now(), feed.holds().longest());
            }
        }
    }

    private synchronized void confirmed(long sentAtNanos) {
        confirmedAtNanos = sentAtNanos;
    }

    /** Whether nobody watches yet for its being cancelled. */
    synchronized boolean isUnwatched() {
        return running && watch == null;
    }

    /** Stops it when that match is found; the wait ends with the task. */
    void watchedBy(PendingMatch<ControlEntry> match) {
        boolean tooLate;
        synchronized (this) {
            watch = match;
            tooLate = finished;
        }
        if (tooLate) {
            match.withdraw();
        }
        match.future().whenComplete((found, failure) -> {
            if (failure != null) {
                unwatched(match);
            } else if (found.isPresent()) {
                stop(Stop.CANCELLED);
            }
        });
    }

    /** An entry shows that it runs here; it stays if this is no attempt that counts. */
    synchronized void shownBy(CompletableFuture<SpaceLease> entry) {
        sign = entry;
    }

    private void hide() {
        CompletableFuture<SpaceLease> entry;
        synchronized (this) {
            entry = sign;
        }
        if (entry != null) {
            entry.thenAccept(SpaceLease::cancelAsync);
        }
    }

    /** A full space, say, lets nobody wait. */
    private synchronized void unwatched(PendingMatch<ControlEntry> match) {
        watch = watch == match ? null : watch;
    }

    /** Stops it when that lock is free, which its parent holds; no longer stands in line for that when the task has ended. */
    void endsWith(StandingLock ofParent) {
        boolean tooLate;
        synchronized (this) {
            parentsEnd = ofParent;
            tooLate = finished;
        }
        if (tooLate) {
            ofParent.close();
        }
        ofParent.held().thenRun(() -> stop(Stop.JOB_OVER));
    }

    /** Opens a session for what the task asks of the space: it touches entries of the task's job only, and ends with the hold. */
    CompletableFuture<ScopedSession> openScope(long longestLeaseMillis) {
        bind();
        return held.openScope("job", longestLeaseMillis);
    }

    /** Finishes with these results, and with what was printed and not sent; fails with {@code HoldLost} if somebody else has the task by now. */
    CompletableFuture<Void> commit(List<ResultEntry> results, long leaseMillis) {
        if (results.stream().anyMatch(result -> result.value != null && result.value.length > QUICK_BYTES)) {
            bind();
        }
        hide();
        finish();
        Printout paper = printout();
        List<Entry> writes = new ArrayList<>();
        for (ResultEntry result : results) {
            OutputEntry rest = paper == null ? null : paper.end(result);
            if (rest != null) {
                sends(rest);
                writes.add(rest);
            }
            writes.add(addressed(result));
        }
        return held.commit(writes, leaseMillis);
    }

    /** A result as whoever waits for it asks for it. */
    private Entry addressed(ResultEntry result) {
        Long subtask = entry().subtask;
        if (subtask == null || result.job == null) {
            return isOfQuorum() ? AttestedResultEntry.of(result) : result;
        }
        SubtaskResult own = SubtaskResult.template(result.job, subtask);
        own.returned = ResultEntry.Kind.RETURNED.toString().equals(result.kind);
        own.value = result.value;
        own.message = result.className == null ? result.message : result.className + ": " + result.message;
        return own;
    }

    /** As {@link Held#together}. */
    void together(Runnable asking) {
        held.together(asking);
    }

    /** Gives it back. */
    CompletableFuture<Void> release() {
        finish();
        return held.release();
    }

    /** Forgets it: the hold is lost. */
    void finish() {
        PendingMatch<ControlEntry> match;
        StandingLock lock;
        synchronized (this) {
            finished = true;
            match = watch;
            lock = parentsEnd;
        }
        if (lock != null) {
            lock.close();
        }
        if (match != null) {
            match.withdraw();
        }
    }
}
