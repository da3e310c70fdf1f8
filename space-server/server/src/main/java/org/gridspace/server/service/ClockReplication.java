package org.gridspace.server.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.QuantityFormat;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.jspecify.annotations.Nullable;

/** Passes the state of a {@link SpaceClock} on to later terms, through the log. Confined to the space's thread. */
final class ClockReplication {
    private static final Logger LOG = System.getLogger(ClockReplication.class.getName());
    /** The longest time without a command while replicas have deadlines. A restarted follower sets its clock by the last one. */
    private static final long MAX_SILENCE_MILLIS = 10_000;

    /** The downtime from which expired leases are worth a warning, because a wrong clock may have feigned it. */
    private static final long LONG_DOWNTIME_MILLIS = TimeUnit.MINUTES.toMillis(10);
    /** The time in which a restarted follower may apply only old commands, which would give it a wrong offset. */
    private static final long CATCH_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(MAX_SILENCE_MILLIS);

    private static final long MIN_STORE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String space;
    private final SpaceClock clock;
    private final HostClock host;
    private final CommandLog log;
    /** The state that the engine has once it has applied all submitted commands. */
    private ClockState submitted = ClockState.INITIAL;

    private boolean isReplicated;
    private boolean hasReadOffset;
    private OptionalLong storedOffset = OptionalLong.empty();
    private long nextStoreNanos;

    ClockReplication(String space, SpaceClock clock, HostClock host, CommandLog log) {
        this.space = space;
        this.clock = clock;
        this.host = host;
        this.log = log;
    }

    void setReplicas(int replicas) {
        isReplicated = replicas > 1;
    }

    /** Returns whether the space has other replicas and has had a leader since this host replayed its own log. */
    boolean hasJoinedReplicas() {
        return isReplicated && clock.hasSeenLeader();
    }

    /** Sets a follower's clock by a command that it has applied, which had found the space at the given feature level. */
    void follow(Command command, int level, SpaceEngine engine) {
        boolean isContinuous = level >= FeatureLevel.CLOCK && !(command instanceof ServiceCommand.BeginTerm);
        clock.follow(engine.nowMillis(), engine.clock(), isContinuous);
    }

    /** Sets the clock for a new term of this replica. */
    void lead(SpaceEngine engine) {
        submitted = engine.clock();
        OptionalLong ownOffset = engine.nowMillis() == 0 ? OptionalLong.empty() : log.storedClockOffset();
        long assumedMillis = clock.lead(engine.nowMillis(), submitted, ownOffset);
        int ended = assumedMillis == 0 ? 0 : engine.leasesEndingBy(clock.nowMillis());
        if (ended > 0) {
            LOG.log(
                    assumedMillis < LONG_DOWNTIME_MILLIS ? Level.INFO : Level.WARNING,
                    "Space " + space + ": by this machine's clock, the space was down for " + assumedMillis / 1_000
                            + " s, so " + QuantityFormat.count(ended, "entry or key has", "entries or keys have")
                            + " expired. If the clock is wrong, restore a backup");
        }
    }

    /** Submits the clock's state if it has changed. Must precede each command, whose timestamp depends on that state. */
    void submitChange(long nowMillis) {
        ClockState state = changedState(nowMillis);
        if (state != null) {
            submitted = state;
            log.submit(new ServiceCommand.SetClock(state), nowMillis, (outcome, at) -> {});
        }
    }

    /** Returns whether the log should get a command now, for the sake of the clock alone. */
    boolean needsTick(SpaceEngine engine, long nowMillis) {
        return changedState(nowMillis) != null
                || (isReplicated && nowMillis - engine.nowMillis() >= MAX_SILENCE_MILLIS);
    }

    private @Nullable ClockState changedState(long nowMillis) {
        ClockState state = clock.observe(nowMillis);
        boolean isSame = state.pausedMillis() == submitted.pausedMillis()
                && state.steppedMillis() == submitted.steppedMillis()
                && SpaceClock.agree(state.wallAheadMillis(), submitted.wallAheadMillis())
                && SpaceClock.agree(state.trustedAheadMillis(), submitted.trustedAheadMillis());
        return isSame ? null : state;
    }

    /** Stores this host's own offset if it has changed. The log has only that of the leader, whose wall clock may differ. */
    void storeOffset() {
        if (!hasJoinedReplicas()) {
            return;
        }
        long now = host.nanoTime().getAsLong();
        if (!hasReadOffset) {
            hasReadOffset = true;
            storedOffset = log.storedClockOffset();
            nextStoreNanos = now + (storedOffset.isPresent() ? CATCH_UP_NANOS : 0);
        }
        long offset = clock.offsetMillis();
        if (now - nextStoreNanos >= 0
                && (storedOffset.isEmpty() || !SpaceClock.agree(offset, storedOffset.getAsLong()))) {
            storedOffset = OptionalLong.of(offset);
            nextStoreNanos = now + MIN_STORE_INTERVAL_NANOS;
            log.storeClockOffset(offset);
        }
    }
}
