package org.gridspace.worker.share;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.job.Owner;
import org.gridspace.job.Share;
import org.jspecify.annotations.Nullable;

/**
 * Records how much of one worker's time the jobs of each owner have used. Also records how much time the worker owes to
 * owners whose workers have run tasks for this worker's owner. Durations are in milliseconds, and timestamps are
 * wall-clock times. Thread-safe.
 */
public final class UsageLedger {
    /** The maximum weight of an owner. */
    public static final int MAX_WEIGHT = 1_000_000;

    private static final long USE_HALF_LIFE = TimeUnit.MINUTES.toMillis(5);
    private static final long DEBT_HALF_LIFE = TimeUnit.DAYS.toMillis(7);
    private static final long MAX_OWED = TimeUnit.DAYS.toMillis(1);
    private static final long MIN_NOTABLE_DEBT = TimeUnit.SECONDS.toMillis(1);
    private static final long JOB_HALF_LIFE = TimeUnit.SECONDS.toMillis(30);

    /**
     * A new job starts immediately if its owner has had no slot for this long, and for at least the duration of
     * {@code ABSENT_TASKS} of the owner's tasks.
     */
    private static final long ABSENT = 2_000;

    private static final int ABSENT_TASKS = 5;

    /**
     * Regardless of past usage, an owner waits at most this long or the duration of {@code STARVED_TASKS} of the
     * owner's tasks, whichever is longer.
     */
    private static final long STARVED = 20_000;

    private static final int STARVED_TASKS = 20;
    private static final int MAX_ACCOUNTS = 10_000;

    /** The length of a turn, which is several times as long as the start of a sandbox process. */
    private static final long TURN = 3_000;

    private final Map<String, Integer> weights;
    private final Map<String, Account> accounts = bounded();
    private final Map<UUID, DecayingCounter> jobs = bounded();
    private long lastTurnBeganAt; // of any owner

    /** @param weights the weights by {@linkplain Owner#isCalled owner name}; all other owners have weight 1 */
    public UsageLedger(Map<String, Integer> weights) {
        this.weights = Map.copyOf(weights);
    }

    private static <K, V> Map<K, V> bounded() {
        return Caffeine.newBuilder()
                .maximumSize(MAX_ACCOUNTS)
                .executor(Runnable::run)
                .<K, V>build()
                .asMap();
    }

    private final class Account {
        private final Owner owner;
        private final int weight;
        private final DecayingCounter used = new DecayingCounter(USE_HALF_LIFE);
        private final DecayingCounter owed = new DecayingCounter(DEBT_HALF_LIFE);
        private double total;
        private double taskMillis;
        private int running;
        private long servedAt;
        private long turnBeganAt;
        private @Nullable UUID jobWithTurn; // got the latest turn among this owner's jobs
        private long jobTurnBeganAt;

        Account(Owner owner) {
            this.owner = owner;
            this.weight = weights.entrySet().stream()
                    .filter(each -> owner.isCalled(each.getKey()))
                    .mapToInt(Map.Entry::getValue)
                    .max()
                    .orElse(1);
        }
    }

    private Account of(Owner owner) {
        return accounts.computeIfAbsent(owner.key(), key -> new Account(owner));
    }

    /** Charges time to a job and its owner. Any time that the owner is owed is used up first. */
    public synchronized void charge(Owner owner, UUID job, double millis, long now) {
        Account account = of(owner);
        double repaid = Math.min(millis, account.owed.at(now));
        account.owed.add(-repaid, now);
        account.used.add(millis - repaid, now);
        account.total += millis;
        jobs.computeIfAbsent(job, key -> new DecayingCounter(JOB_HALF_LIFE)).add(millis, now);
    }

    /** Sets the number of running tasks of each owner. Owners that are not in the map have none. */
    public synchronized void running(Map<Owner, Integer> tasks, long now) {
        accounts.values().forEach(account -> account.running = 0);
        tasks.forEach((owner, count) -> {
            of(owner).running += count;
            of(owner).servedAt = now;
        });
    }

    /** Records that a job has been given a slot. */
    public synchronized void served(Owner owner, UUID job, long now) {
        of(owner).servedAt = now;
        jobs.computeIfAbsent(job, key -> new DecayingCounter(JOB_HALF_LIFE));
    }

    /**
     * Lets a job go first for a few seconds, so that its new sandbox process does some work before another job's process
     * replaces it. The job gets a turn among its owner's jobs, and the owner one among the owners, each unless another turn
     * is in progress there. An owner never gets two turns without a pause, and tasks that are as long as a turn get none.
     */
    public synchronized void beginTurn(Owner owner, UUID job, long taskMillis, long now) {
        if (taskMillis >= TURN) {
            return;
        }
        Account account = of(owner);
        if (!isWithin(TURN, account.jobTurnBeganAt, now)) {
            account.jobWithTurn = job;
            account.jobTurnBeganAt = now;
        }
        if (!isWithin(TURN, lastTurnBeganAt, now) && !isWithin(2 * TURN, account.turnBeganAt, now)) {
            lastTurnBeganAt = now;
            account.turnBeganAt = now;
        }
    }

    /** A clock that is set back ends the turn too. */
    private static boolean isWithin(long millis, long beganAt, long now) {
        return Math.abs(now - beganAt) < millis;
    }

    /** Adds the duration of a finished task to the owner's moving average. */
    public synchronized void ended(Owner owner, double millis) {
        Account account = of(owner);
        account.taskMillis = account.taskMillis == 0 ? millis : (3 * account.taskMillis + millis) / 4;
    }

    /** Credits an owner with time that the owner's workers have spent on jobs of this worker's owner. */
    public synchronized void credit(Owner giver, long millis, long now) {
        DecayingCounter owed = of(giver).owed;
        owed.add(Math.min(millis, MAX_OWED - owed.at(now)), now);
    }

    /**
     * Returns a job's current rank for the next free slot. Half of the expected usage of the owner's running tasks is
     * counted in advance; otherwise all slots would swing back and forth between owners.
     */
    public synchronized SchedulingRank rank(Owner owner, UUID job, int priority, long now) {
        Account account = of(owner);
        DecayingCounter jobUsage = jobs.get(job);
        double maxWait = jobUsage == null
                ? Math.max(ABSENT, ABSENT_TASKS * account.taskMillis)
                : Math.max(STARVED, STARVED_TASKS * account.taskMillis);
        double used = account.used.at(now) + account.running * account.taskMillis / 2;

        return new SchedulingRank(
                now - account.servedAt > maxWait,
                isWithin(TURN, account.turnBeganAt, now),
                account.owed.at(now) >= 1,
                used / account.weight,
                owner.key(),
                priority,
                job.equals(account.jobWithTurn) && isWithin(TURN, account.jobTurnBeganAt, now),
                jobUsage == null ? 0 : jobUsage.at(now));
    }

    /** Returns the shares of all owners, highest recent usage first. */
    public synchronized List<Share> shares(long now) {
        return accounts.values().stream()
                .map(each -> new Share(
                        each.owner,
                        each.weight,
                        Math.round(each.used.at(now)),
                        Math.round(each.total),
                        Math.round(each.owed.at(now))))
                .filter(share -> share.totalMillis() > 0 || share.owedMillis() > 0)
                .sorted(Comparator.comparingLong(Share::recentMillis)
                        .thenComparingLong(Share::owedMillis)
                        .reversed())
                .toList();
    }

    /**
     * Returns the weights by {@linkplain Owner#isCalled owner name} or key. An owner to whom the worker owes time goes
     * first, and therefore has the maximum weight.
     */
    public synchronized Map<String, Integer> effectiveWeights(long now) {
        Map<String, Integer> all = new HashMap<>(weights);
        accounts.forEach((key, account) -> {
            if (account.owed.at(now) >= MIN_NOTABLE_DEBT) {
                all.put(key, MAX_WEIGHT);
            }
        });
        return all;
    }

    /** Restores a share that was saved at the given time. */
    synchronized void resume(Share share, long then) {
        Account account = of(share.owner());
        account.used.add(share.recentMillis(), then);
        account.owed.add(share.owedMillis(), then);
        account.total += share.totalMillis();
    }
}
