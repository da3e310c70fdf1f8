package org.gridspace.server.replication.log;

import it.unimi.dsi.fastutil.longs.LongSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.server.engine.EntryLookup;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.StorageDamagedException;
import org.gridspace.server.replication.log.DamageRule.Finding;
import org.gridspace.server.replication.log.DamageRule.Occasion;
import org.gridspace.server.replication.log.DamageRule.Role;
import org.gridspace.server.replication.peers.EntryCopies;
import org.gridspace.server.values.DamageListener;
import org.gridspace.server.values.DamagedValueException;
import org.gridspace.server.values.DamagedValues;
import org.gridspace.server.values.ValueFiles;
import org.gridspace.server.values.ValueScrubber;
import org.jspecify.annotations.Nullable;

/**
 * Repairs the damaged records in one store from the other members, and does what {@link DamageRule} decides about the rest.
 * Thread-safe.
 */
public final class DamageHandler implements DamageListener {
    private static final Logger LOG = System.getLogger(DamageHandler.class.getName());
    private static final long LOOKUP_SECONDS = 2;
    private static final long COMMAND_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long VERIFY_STEP_BYTES = 16 << 20;

    private final RatisLog log;
    private final CommandLog.Replica replica;
    private final HostServices host;
    private final ValueFiles values;
    private final DamagedValues damage;
    private final ValueExchange exchange;
    private final ValueScrubber scrubber;
    private final AtomicBoolean isQueued = new AtomicBoolean();

    /** The entries that the space's thread is waiting for, or has gone on without. */
    private final Set<Long> awaited = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Runnable pendingStart;
    private boolean isVerified; // guarded by this

    // confined to the space's thread
    private boolean hasLed;
    private Set<Long> reported = Set.of();

    /** The entries that the only member has compared without their values, until the log shows that their loss is accepted. */
    private final Set<Long> compared = new HashSet<>();

    DamageHandler(RatisLog log, CommandLog.Replica replica, HostServices host, ValueFiles values) {
        this.log = log;
        this.replica = replica;
        this.host = host;
        this.values = values;
        this.damage = values.damage();
        this.exchange = new ValueExchange(damage);
        this.scrubber = new ValueScrubber(damage, System.nanoTime());
    }

    @Override
    public void found(DamagedValueException problem) {
        LOG.log(Level.DEBUG, problem.getMessage());
        scrubber.startSoon();
        repair(List.of(problem.entryId()));
        poll();
    }

    private ValueExchange.Remainder repair(Collection<Long> ids) {
        try {
            boolean isAlone = log.group().isAlone();
            List<EntryCopies.Source> members = isAlone ? List.of() : host.entrySources(log.space());
            if (isAlone || !members.isEmpty()) { // otherwise the members are not known yet
                return exchange.repair(ids, members);
            }
        } catch (IOException e) {
            cannotWrite(e);
        }
        return new ValueExchange.Remainder(Set.of(), Set.of());
    }

    private void cannotWrite(IOException cause) {
        if (!(cause instanceof ClosedChannelException)) {
            log.failed(new IOException("cannot write to " + damage.folder() + ": " + cause.getMessage(), cause));
        }
    }

    @Override
    public boolean retriesForCommand(DamagedValueException problem) {
        long id = problem.entryId();
        if (!awaited.add(id)) {
            return false;
        }
        scrubber.startSoon();
        for (long begun = System.nanoTime(); damage.contains(id); ) {
            ValueExchange.Remainder remainder = repair(List.of(id));
            boolean isOverdue = System.nanoTime() - begun > COMMAND_WAIT_NANOS || host.isClosing();
            switch (DamageRule.decide(Occasion.COMMAND, findingOf(remainder, isOverdue), role(), host.acceptsLoss())) {
                case STOP -> {
                    mark();
                    throw stop(new LossReport(
                                    damage.folder(),
                                    replica.lookUp(LongSet.of(id)).heads(),
                                    Set.of())
                            .stop());
                }
                case COMPARE_AS_EMPTY -> {
                    compareAsEmpty(problem);
                    return false;
                }
                case REBUILD -> throw stop(toRebuild());
                case GIVE_UP ->
                    throw stop(new IOException(problem.getMessage() + ", and no other replica has sent it"));
                default -> LockSupport.parkNanos(damage.contains(id) ? RETRY_NANOS : 0);
            }
        }
        awaited.remove(id);
        return true;
    }

    private static Finding findingOf(ValueExchange.Remainder remainder, boolean isOverdue) {
        if (!remainder.lost().isEmpty()) {
            return Finding.LOST;
        } else if (!remainder.outdated().isEmpty()) {
            return Finding.OUTDATED;
        }
        return isOverdue ? Finding.OVERDUE : Finding.NO_LOSS;
    }

    private Role role() {
        if (log.group().isAlone()) {
            return hasLed ? Role.ALONE_SERVING : Role.ALONE_REPLAYING;
        }
        return log.group().leads() ? Role.LEADER : Role.FOLLOWER;
    }

    private void compareAsEmpty(DamagedValueException problem) {
        LOG.log(
                Level.WARNING,
                problem.getMessage() + ". A query compares its large values, and treats them as empty. If this"
                        + " replays a take from before the damage, the take may select another entry now");
        if (log.group().isAlone()) {
            compared.add(problem.entryId());
        }
    }

    /** Records that the log has a command that removes the given lost entries. */
    void accepted(long[] ids) {
        Arrays.stream(ids).forEach(compared::remove);
    }

    /** Returns whether the state may be wrong. A snapshot would make that permanent, even if the files are restored. */
    boolean isStateDoubtful() {
        return !compared.isEmpty();
    }

    /** Stops the replica before its next command, because the present one is left unfinished. */
    private UncheckedIOException stop(IOException cause) {
        log.giveUp(cause);
        return new UncheckedIOException(cause);
    }

    private IOException toRebuild() {
        try {
            host.markDoubtful(log.space());
        } catch (IOException e) {
            return e;
        }
        return new StorageDamagedException(
                damage.folder(),
                "it lacks large values that cannot be repaired one by one",
                "No acknowledged data is lost. Start the host again; the leader then rebuilds its replica");
    }

    private void mark() {
        try {
            damage.mark(true);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot record the damage in " + damage.folder() + "; a later read finds it again", e);
        }
    }

    /** Answers a member that asks for entries. */
    public EntryCopies answer(List<Long> ids) {
        return exchange.answer(ids, awaited::contains, this::awaitLookup);
    }

    private @Nullable EntryLookup awaitLookup(LongSet ids) {
        var lookup = new CompletableFuture<@Nullable EntryLookup>();
        log.execute(() -> lookup.complete(isCurrent() ? replica.lookUp(ids) : null), () -> lookup.complete(null));
        return lookup.completeOnTimeout(null, LOOKUP_SECONDS, TimeUnit.SECONDS).join();
    }

    private boolean isCurrent() {
        return !log.isClosed() && !host.isClosing() && values.equals(log.values());
    }

    /**
     * Runs a task that makes the replica serve clients. After damage, the only member first checks all files. Call it on the
     * space's thread, when the log has been replayed.
     */
    void beforeLeading(Runnable lead) {
        if (log.group().isAlone() && (damage.isMarked() || !damage.ids().isEmpty() || isStateDoubtful())) {
            pendingStart = lead;
            checkSoon();
        } else {
            hasLed = true;
            lead.run();
        }
    }

    /** Reads some more of the files, and deals with the known damage, in the background. Call it every few seconds. */
    public void poll() {
        if (values.bytes() > 0 || pendingStart != null || !damage.ids().isEmpty()) {
            checkSoon();
        }
    }

    private void checkSoon() {
        if (!isQueued.getAndSet(true)) {
            host.inBackground(this::check);
        }
    }

    private synchronized void check() {
        isQueued.set(false);
        Runnable start = pendingStart;
        if (!isVerified && (start != null || damage.isMarked())) {
            LOG.log(Level.WARNING, "checking all large values in " + damage.folder() + ", because one was damaged");
            for (long id = 0; id != DamagedValues.END && isCurrent(); ) {
                id = damage.verify(id, VERIFY_STEP_BYTES);
            }
            isVerified = true;
        }
        scrubber.step(System.nanoTime());
        LongSet ids = damage.ids();
        try {
            EntryLookup own = ids.isEmpty() ? EntryLookup.NONE : awaitLookup(ids);
            if (own != null && isCurrent()) {
                SortedMap<Long, EntryLookup.Head> lost = resolve(ids, own);
                log.execute(() -> afterCheck(new LossReport(damage.folder(), lost, compared), start), () -> {});
            }
        } catch (IOException e) {
            cannotWrite(e);
        }
    }

    /** Repairs the given entries that are in use, and returns the lost ones. */
    private SortedMap<Long, EntryLookup.Head> resolve(LongSet ids, EntryLookup own) throws IOException {
        var heads = new TreeMap<>(own.heads());
        ids.longStream().filter(id -> !heads.containsKey(id)).forEach(damage::forget);
        for (Map.Entry<Long, byte[]> copy : own.whole().entrySet()) {
            if (damage.length(copy.getKey()) == copy.getValue().length && heads.remove(copy.getKey()) != null) {
                damage.rewrite(copy.getKey(), copy.getValue());
            }
        }
        if (!heads.isEmpty()) {
            ValueExchange.Remainder remainder = repair(heads.keySet());
            if (remainder.outdated().stream().anyMatch(id -> damage.length(id) == 0)) {
                log.failed(toRebuild());
            }
            if (heads.keySet().stream().anyMatch(damage::contains)) {
                mark();
            }
            heads.keySet().retainAll(remainder.lost());
        }
        if (isVerified && damage.ids().isEmpty()) {
            damage.mark(false);
        }
        return heads;
    }

    private void afterCheck(LossReport report, @Nullable Runnable start) {
        if (!isCurrent()) {
            return;
        }
        Occasion occasion = start != null && start.equals(pendingStart) ? Occasion.START : Occasion.CHECK;
        Set<Long> lost = report.lost().keySet();
        Finding loss = reported.containsAll(lost) ? Finding.REPORTED_LOST : Finding.LOST;
        switch (DamageRule.decide(occasion, lost.isEmpty() ? Finding.NO_LOSS : loss, role(), host.acceptsLoss())) {
            case SERVE -> {
                pendingStart = null;
                hasLed = true;
                Objects.requireNonNull(start).run();
                remove(report);
            }
            case REFUSE -> log.giveUp(report.refusal());
            case STOP -> log.giveUp(report.stop());
            case REMOVE -> remove(report);
            case REPORT -> {
                reported = lost;
                LOG.log(Level.ERROR, report.onAllReplicas());
            }
            default -> {} // the next check decides again
        }
    }

    private void remove(LossReport report) {
        if (!report.lost().isEmpty()) {
            reported = report.lost().keySet();
            awaited.addAll(reported);
            damage.keepAside(reported);
            LOG.log(Level.WARNING, report.removal());
            replica.removeLost(report.ids());
        }
    }
}
