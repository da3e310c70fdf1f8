package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.io.IOException;
import java.util.Arrays;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;

/**
 * Snapshot section for the failed attempts and due times of entries, in ascending order of entry ID. Present since snapshot
 * version 6. Version 7 adds the IDs of the entries that wait for a retry, and of those that may not be claimed ahead.
 * Version 8 adds the state of the clock, and the times of day at which entries are due.
 */
final class AttemptSection implements SnapshotSection {
    private final Long2ObjectOpenHashMap<AttemptTable.Row> rows;
    private final long[] retrying;
    private final long[] barred;
    private final ClockState clock;
    private final Long2LongMap timesOfDay;

    AttemptSection(SpaceState state) {
        rows = state.store().attempts().freeze();
        retrying = state.store().attempts().retrying().toLongArray();
        barred = state.store().attempts().barred();
        clock = state.store().attempts().clock();
        timesOfDay = state.store().attempts().freezeTimesOfDay();
    }

    @Override
    public void write(BlockWriter out) throws IOException {
        out.begin(Kinds.ATTEMPTS);
        long[] ids = rows.keySet().toLongArray();
        Arrays.sort(ids);
        for (long id : ids) {
            AttemptTable.Row row = rows.get(id);
            ByteSink sink = out.sink();
            sink.number(id);
            sink.number(row.failedAttempts());
            sink.string(row.reason(), RequestLimits.REASON_CHARS);
            StoredValueCodec.time(row.dueMillis(), sink);
            out.endItem();
        }
        writeIds(Kinds.RETRIES, retrying, out);
    }

    /** The due times are written as stored. Reading the clock after them takes its pauses off again. */
    void writeClock(BlockWriter out) throws IOException {
        if (!clock.equals(ClockState.INITIAL)) {
            out.begin(Kinds.CLOCK);
            StoredValueCodec.clock(clock, out.sink());
            out.endItem();
        }
        out.begin(Kinds.TIMES_OF_DAY);
        for (long id : timesOfDay.keySet().longStream().sorted().toArray()) {
            out.sink().number(id);
            out.sink().number(timesOfDay.get(id));
            out.endItem();
        }
    }

    void writeBars(BlockWriter out) throws IOException {
        writeIds(Kinds.BARS, barred, out);
    }

    private static void writeIds(int kind, long[] ids, BlockWriter out) throws IOException {
        out.begin(kind);
        for (long id : Arrays.stream(ids).sorted().toArray()) {
            out.sink().number(id);
            out.endItem();
        }
    }

    static void readClock(ByteSource source, RestoreContext to) throws MalformedBytesException {
        ClockState clock = StoredValueCodec.clock(source);
        RestoreContext.require(clock.pausedMillis() >= 0, "the total of the pauses is negative", source);
        to.state().store().attempts().setClock(clock, 0);
    }

    static void readTimeOfDay(ByteSource source, RestoreContext to) throws MalformedBytesException {
        AttemptTable attempts = to.state().store().attempts();
        long id = source.number();
        long timeMillis = source.number();
        RestoreContext.require(
                attempts.get(id).isDelayed() && timeMillis > 0,
                "a time of day is not positive, or its entry has no due time",
                source);
        attempts.markTimeOfDay(id, timeMillis);
    }

    static void readBar(ByteSource source, RestoreContext to) throws MalformedBytesException {
        EntryStore store = to.state().store();
        long id = source.number();
        RestoreContext.require(store.table().contains(id), "a barred entry does not exist", source);
        store.attempts().bar(id);
    }

    static void readRetry(ByteSource source, RestoreContext to) throws MalformedBytesException {
        AttemptTable attempts = to.state().store().attempts();
        long id = source.number();
        RestoreContext.require(attempts.get(id).isDelayed(), "an entry that waits for a retry has no due time", source);
        attempts.markRetrying(id);
    }

    static void read(ByteSource source, RestoreContext to) throws MalformedBytesException {
        EntryStore store = to.state().store();
        long id = source.number();
        var row = new AttemptTable.Row(
                source.int32("attempts"),
                source.string(RequestLimits.REASON_CHARS, "reason"),
                StoredValueCodec.time(source));
        RestoreContext.require(
                store.table().contains(id), "an entry that has attempts or a due time does not exist", source);
        RestoreContext.require(
                row.failedAttempts() >= 0 && row.dueMillis() >= 0,
                "the attempts or the due time of an entry are negative",
                source);
        RestoreContext.require(
                row.isReady() || store.lockIfAny(id) == null, "a delayed or dead entry is locked", source);
        store.setAttempts(id, row);
        if (row.isReady()) {
            store.addToSet(id);
        }
    }

    static void writePolicy(RetryPolicy retry, ByteSink sink) {
        sink.number(retry.attempts());
        sink.number(retry.firstDelayMillis());
        sink.number(retry.longestDelayMillis());
    }

    static RetryPolicy readPolicy(ByteSource source) throws MalformedBytesException {
        var retry = new RetryPolicy(source.int32("attempts"), source.number(), source.number());
        RestoreContext.require(retry.isValid(), "a claim has an invalid retry policy", source);
        return retry;
    }
}
