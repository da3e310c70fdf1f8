package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongMaps;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import it.unimi.dsi.fastutil.longs.LongSets;
import org.gridspace.insight.ReleaseReason;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.vocabulary.RequestLimits;

/**
 * Stores the failed attempts and the due times of entries. Only entries that have failed or are delayed have a row, so the
 * others cost nothing. Equal reasons are stored once. The table also lists the entries that may not be claimed ahead again.
 *
 * <p>A due time is stored as space time plus the total of all pauses. A new pause therefore brings all due times forward
 * without visiting a row.
 */
public final class AttemptTable implements DeadlineQueue.DeadlineSource {
    /** The memory of a row with its slots in the table and in the queue, without its reason. */
    public static final int ROW_BYTES = 128;

    /** The additional memory of a row whose entry is due at a time of day. */
    public static final int TIME_OF_DAY_BYTES = 48;

    private static final int BAR_BYTES = 32;

    private final Long2ObjectOpenHashMap<Row> rows = new Long2ObjectOpenHashMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue(this);
    private final ReasonPool reasons = new ReasonPool();
    private final LongOpenHashSet retrying = new LongOpenHashSet();
    private final LongOpenHashSet barred = new LongOpenHashSet();
    private final Long2LongOpenHashMap deaths = new Long2LongOpenHashMap(0);
    private final Long2LongOpenHashMap timesOfDay = new Long2LongOpenHashMap(0);
    private ClockState clock = ClockState.INITIAL;
    private int delayed;

    /**
     * The state of one entry.
     *
     * @param reason why the entry was last released, or empty if it has never been
     * @param dueMillis the time at which a delayed entry becomes available, {@link #DEAD} or {@link #READY}
     */
    public record Row(int failedAttempts, String reason, long dueMillis) {
        /** The due time of an entry that is neither delayed nor dead. */
        public static final long READY = 0;

        /** The due time of a dead entry. */
        public static final long DEAD = SpaceTime.NEVER;

        /** The state of an entry without a row. */
        public static final Row NONE = new Row(0, "", READY);

        /** Returns the due time for a delay, which is finite even if the delay is not. */
        public static long dueAfter(long nowMillis, long delayMillis) {
            return delayMillis == 0 ? READY : Math.min(DEAD - 1, SpaceTime.after(nowMillis, delayMillis));
        }

        /** Returns the reason for the last failed attempt, without that for a later postponement. */
        public String failure() {
            return ReleaseReason.parse(reason).failure();
        }

        /** Returns the reason after a postponement. It keeps the last failure, and shortens both parts to fit. */
        public String postponedFor(String cause) {
            return failedAttempts == 0 ? cause : new ReleaseReason(failure(), cause).text(RequestLimits.REASON_CHARS);
        }

        public boolean isReady() {
            return dueMillis == READY;
        }

        public boolean isDead() {
            return dueMillis == DEAD;
        }

        public boolean isDelayed() {
            return !isReady() && !isDead();
        }
    }

    /** Returns the state of an entry. */
    public Row get(long id) {
        Row row = stored(id);
        return row.isDelayed() && clock.pausedMillis() > 0
                ? new Row(row.failedAttempts(), row.reason(), Math.max(1, row.dueMillis() - clock.pausedMillis()))
                : row;
    }

    private Row stored(long id) {
        return rows.isEmpty() ? Row.NONE : rows.getOrDefault(id, Row.NONE);
    }

    private long toStored(long millis) {
        return Math.min(Row.DEAD - 1, SpaceTime.after(millis, clock.pausedMillis()));
    }

    void put(long id, Row row) {
        boolean staysRetrying = row.isDelayed() && retrying.contains(id);
        removeRow(id);
        if (staysRetrying) {
            retrying.add(id);
        }
        if (row.failedAttempts() > 0 || !row.isReady()) {
            long due = row.isDelayed() ? toStored(row.dueMillis()) : row.dueMillis();
            rows.put(id, new Row(row.failedAttempts(), reasons.add(row.reason()), due));
            delayed += row.isDelayed() ? 1 : 0;
            deadlines.schedule(id, deadlineOf(id));
        }
    }

    void remove(long id) {
        barred.remove(id);
        removeRow(id);
    }

    private void removeRow(long id) {
        Row removed = rows.isEmpty() ? null : rows.remove(id);
        if (removed != null) {
            retrying.remove(id);
            deaths.remove(id);
            timesOfDay.remove(id);
            reasons.remove(removed.reason());
            delayed -= removed.isDelayed() ? 1 : 0;
        }
    }

    /** Records that a delayed entry waits for a retry, until it is due. It has not been postponed. */
    public void markRetrying(long id) {
        retrying.add(id);
    }

    /** Records that a delayed entry is due at a time of day, in milliseconds since the epoch. Does nothing for 0. */
    public void markTimeOfDay(long id, long timeMillis) {
        if (timeMillis != 0) {
            timesOfDay.put(id, timeMillis);
        }
    }

    /** Returns the times of day at which delayed entries are due, by entry ID. A missing ID has the value 0. */
    public Long2LongMap timesOfDay() {
        return Long2LongMaps.unmodifiable(timesOfDay);
    }

    /** Returns a copy of {@link #timesOfDay}. */
    public Long2LongMap freezeTimesOfDay() {
        return timesOfDay.clone();
    }

    public ClockState clock() {
        return clock;
    }

    /**
     * Sets the clock. If the wall clock has been set ahead, each entry with a time of day comes at most that much sooner,
     * and not before the wall clock shows its time. So an entry that was written after the step keeps its delay.
     */
    public void setClock(ClockState next, long nowMillis) {
        long stepMillis = next.steppedMillis() - clock.steppedMillis();
        clock = next;
        if (stepMillis <= 0) {
            return;
        }
        long wallMillis = nowMillis + next.trustedAheadMillis();
        for (Long2LongMap.Entry each : Long2LongMaps.fastIterable(timesOfDay)) {
            long id = each.getLongKey();
            Row row = stored(id);
            long byWall = toStored(SpaceTime.after(nowMillis, Math.max(0, each.getLongValue() - wallMillis)));
            if (byWall < row.dueMillis()) {
                rows.put(
                        id,
                        new Row(row.failedAttempts(), row.reason(), Math.max(byWall, row.dueMillis() - stepMillis)));
                deadlines.schedule(id, deadlineOf(id));
            }
        }
    }

    /** Bars an entry from being claimed ahead, for as long as it exists. */
    public void bar(long id) {
        barred.add(id);
    }

    /** Returns whether an entry has neither failed nor been barred. */
    public boolean mayBeClaimedAhead(long id) {
        return stored(id).failedAttempts() == 0 && !barred.contains(id);
    }

    /** Returns the IDs of the barred entries, in no particular order. */
    public long[] barred() {
        return barred.toLongArray();
    }

    /** Records when a dead entry has died. The time is for inspection only, and no snapshot contains it. */
    public void markDeath(long id, long nowMillis) {
        deaths.put(id, nowMillis);
    }

    /** Returns when a dead entry has died, or 0 if that was before this replica loaded its state. */
    public long diedMillis(long id) {
        return deaths.get(id);
    }

    /** Returns the number of entries that have failed or are delayed or dead. */
    public int size() {
        return rows.size();
    }

    /** Returns the entries that wait for a retry, in no particular order. */
    public LongSet retrying() {
        return LongSets.unmodifiable(retrying);
    }

    /** Returns an upper estimate of the memory that the rows, their reasons and the bars use, in bytes. */
    public long bytes() {
        return (long) ROW_BYTES * rows.size()
                + reasons.bytes()
                + (long) BAR_BYTES * barred.size()
                + (long) TIME_OF_DAY_BYTES * timesOfDay.size();
    }

    public ReasonPool reasons() {
        return reasons;
    }

    /** Returns a copy of the stored rows by entry ID. The table is cloned without visiting the rows, which would be slow. */
    public Long2ObjectOpenHashMap<Row> freeze() {
        return rows.clone();
    }

    /** Returns the space time at which the next delayed entry is due, or {@link SpaceTime#NEVER} if there is none. */
    public long nextDueMillis() {
        long next = deadlines.next();
        return next == SpaceTime.NEVER ? next : next - clock.pausedMillis();
    }

    /** Returns the ID of the next entry that is due, which the caller must make ready, or -1 if there is none. */
    public long pollDue(long nowMillis) {
        return deadlines.pollDue(toStored(nowMillis));
    }

    /** Returns the stored due times of the delayed entries. */
    public DeadlineQueue deadlines() {
        return deadlines;
    }

    @Override
    public long deadlineOf(long id) {
        Row row = stored(id);
        return row.isDelayed() ? row.dueMillis() : SpaceTime.NEVER;
    }

    @Override
    public int expiringCount() {
        return delayed;
    }
}
