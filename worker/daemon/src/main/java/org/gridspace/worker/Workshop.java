package org.gridspace.worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.SpaceAddress;
import org.gridspace.vocabulary.Moment;
import org.gridspace.worker.share.Ledger;

/** What every worker does, wherever its tasks run: takes them from spaces, holds them, and has its slots see them through. Thread-safe. */
final class Workshop {
    /** How many tasks may run at most in place of others that wait. */
    static final int MOST_MORE = 64;

    private static final Logger LOG = System.getLogger(Workshop.class.getName());
    private static final long BEAT_MILLIS = 250;

    /** After so many beats without a task or a job's child, only every fourth does anything. */
    private static final long CALM_BEATS = 80;

    private static final long CALM_EVERY = 4;
    private static final long COUNTED_MILLIS = 3_000;
    private static final long JOB_CHECK_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long JOB_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SLOTS_END_MILLIS = 1_500;
    private static final long RELEASE_MILLIS = 1_000;

    private final String name;
    private final Holds holds;
    private final Accounts accounts;
    private final JobBoard.Shared sharing;
    private final TaskLine line;
    private final Runners runners;
    private final ExecutorService answers;
    private final Tally tally = new Tally();
    private final Map<UUID, SpaceFeed> feeds = new ConcurrentHashMap<>();
    private final Crew crew;
    private final ScheduledExecutorService heartbeat =
            Executors.newSingleThreadScheduledExecutor(task -> daemon(task, "gridspace-heartbeat"));
    private long jobsCheckedAtNanos = System.nanoTime(); // confined to the heartbeat, as the next
    private long emptyBeats;

    /**
     * Who a worker is.
     *
     * @param name for results
     * @param has what it has to offer, as its registration says it
     * @param holds how long a task stays its own without a sign of life
     * @param ledger who has used it
     */
    record Identity(String name, Map<String, String> has, Holds holds, Ledger ledger) {}

    /**
     * Nothing runs before {@link #begin}.
     *
     * @param answers of {@link #answerers}; ends with this, as the runners do
     */
    Workshop(Identity worker, TaskLine line, Runners runners, ExecutorService answers) {
        this.name = worker.name;
        this.holds = worker.holds;
        this.line = line;
        this.runners = runners;
        this.answers = answers;
        accounts = new Accounts(worker.ledger, line, runners);
        sharing = new JobBoard.Shared(
                new Picker(line, worker.ledger, this::refill),
                new Offers(name, worker.has, line, runners, tally),
                accounts,
                answers);
        crew = new Crew(new Slot(new Slot.Shared(
                name,
                line,
                runners,
                new OutputLog(),
                tally,
                new Standstills(line, heartbeat, this::grow),
                new Commits(name, tally, answers),
                accounts,
                answers,
                this::refill)));
    }

    /** A line for so many slots, where there's room for so many tasks at a time. */
    static TaskLine line(int slots, int room, boolean takesAhead) {
        int more = Math.min(MOST_MORE, room - slots);
        int guests = Math.min(slots, (more + 2) / 4);
        return new TaskLine(slots, slots + more - guests, guests, takesAhead);
    }

    /** Threads that may be kept waiting. */
    static ExecutorService answerers() {
        return Executors.newCachedThreadPool(task -> daemon(task, "gridspace-answers"));
    }

    private static Thread daemon(Runnable task, String name) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    void begin() {
        crew.atLeast(line.places());
        heartbeat.scheduleWithFixedDelay(this::beat, BEAT_MILLIS, BEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** What it has done so far, with so many children. */
    WorkerStats stats(int children) {
        return tally.stats(line.size(), children);
    }

    /** Takes tasks for these Javas from these spaces, and from others for as long as it is connected to them. */
    void serve(List<SpaceAddress> spaces, ChildJava usual, List<LaterJava> later) {
        for (SpaceAddress space : spaces) {
            SpaceFeed feed = feeds.computeIfAbsent(
                    space.spaceId(), spaceId -> new SpaceFeed(space, line, runners::end, usual, later, holds, sharing));
            feed.listed(space);
            feed.connectIfDue(System.nanoTime());
        }
        List<UUID> ids = spaces.stream().map(SpaceAddress::spaceId).toList();
        feeds.entrySet().removeIf(feed -> {
            boolean gone = !ids.contains(feed.getKey()) && !feed.getValue().isConnected();
            if (gone) {
                feed.getValue().close();
            }
            return gone;
        });
    }

    /** One more task may run, as another one waits. */
    private void grow() {
        crew.atLeast(line.places() + 1); // a guest may come
        refill();
    }

    /** Runs that every few seconds in which anything was counted to an owner, on a thread that it may keep. */
    void onCounted(Runnable listener) {
        heartbeat.scheduleWithFixedDelay(
                () -> {
                    if (accounts.hasChanged()) {
                        answers.execute(listener);
                    }
                },
                COUNTED_MILLIS,
                COUNTED_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /** Gives all tasks back and takes none, as the machine is needed; or takes tasks again. */
    void suspend(boolean is) {
        line.suspend(is).forEach(HeldTask::release);
        refill();
        giveBackIfSuspended();
    }

    private void giveBackIfSuspended() {
        if (line.isSuspended() && (line.size() > 0 || runners.mayHaveUsed())) {
            line.inHand().forEach(task -> task.stop(HeldTask.Stop.WORKER_ENDS));
            runners.rest();
        }
    }

    private void refill() {
        sharing.picker().pick();
        feeds.values().forEach(SpaceFeed::adjust);
    }

    private void beat() {
        try {
            Moment moment = Moment.now();
            long now = moment.nanos();
            emptyBeats = line.size() == 0 && !runners.mayHaveUsed() ? emptyBeats + 1 : 0;
            if (emptyBeats > CALM_BEATS && emptyBeats % CALM_EVERY != 0) {
                return;
            }
            for (HeldTask task : line.inHand()) {
                task.renewIfDue(moment);
                task.sendOutput();
                if (task.ranNanos(now) > WATCH_NANOS && task.isUnwatched()) {
                    task.feed().watch(task, name);
                }
            }
            line.impatient(now).forEach(HeldTask::release);
            if (now - jobsCheckedAtNanos > JOB_CHECK_NANOS) {
                jobsCheckedAtNanos = now;
                feeds.values().forEach(feed -> feed.jobs().check(now, JOB_IDLE_NANOS));
                runners.tidy();
                holds.recover();
            }
            feeds.values().forEach(feed -> feed.connectIfDue(now));
            feeds.values().forEach(SpaceFeed::beat);
            if (accounts.isBusy()) {
                answers.execute(accounts::meter);
            }
            giveBackIfSuspended();
            crew.atLeast(line.places());
            refill();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "The heartbeat goes on after", e);
        }
    }

    /** Stops all tasks and gives them back, within 3 seconds. */
    void stop() {
        List<CompletableFuture<Void>> released = new ArrayList<>();
        line.close().forEach(task -> released.add(task.release()));
        feeds.values().forEach(SpaceFeed::stopAsking);
        line.inHand().forEach(task -> task.stop(HeldTask.Stop.WORKER_ENDS));
        crew.end(SLOTS_END_MILLIS); // with the tasks that were just stopped
        heartbeat.shutdownNow();
        try {
            CompletableFuture.allOf(released.toArray(CompletableFuture[]::new))
                    .get(RELEASE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "Holds go back by themselves", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** After {@link #stop}, and when nobody calls {@link #serve} any more: leaves the spaces. */
    void close() {
        feeds.values().forEach(SpaceFeed::close);
        runners.close();
        accounts.meter();
        answers.shutdown();
    }
}
