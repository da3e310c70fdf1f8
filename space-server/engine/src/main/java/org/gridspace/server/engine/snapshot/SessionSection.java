package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.Long2LongRBTreeMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.session.Registration;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.FoundEntry;

/**
 * Snapshot sections for sessions, their stored request outcomes (receipts) and their unacknowledged events. Includes
 * sessions that have ended but whose registrations are still active.
 */
final class SessionSection {
    private static final int ATTACHED = 1;
    private static final int ENDED = 2;

    private final List<CapturedSession> sessions = new ArrayList<>();
    private final FoundEntryCodec codec;

    private record CapturedSession(SessionState.Frozen session, boolean ended) {}

    SessionSection(SpaceState state, FoundEntryCodec codec) {
        this.codec = codec;
        for (SessionState session : state.sessions().all()) {
            sessions.add(new CapturedSession(session.freeze(), false));
        }
        var ended = new TreeMap<Long, SessionState>();
        for (Registration registration : state.registrations().grants().all()) {
            SessionState session = registration.session();
            if (state.sessions().get(session.number()) == null) {
                ended.put(session.number(), session);
            }
        }
        ended.values().forEach(session -> sessions.add(new CapturedSession(session.freeze(), true)));
    }

    private List<CapturedSession> inOrder() {
        var inOrder = new ArrayList<>(sessions);
        inOrder.sort(Comparator.comparingLong(kept -> kept.session().number()));
        return inOrder;
    }

    void writeSessions(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.SESSIONS);
        for (CapturedSession kept : inOrder()) {
            write(kept.session(), kept.ended(), out.sink());
            out.endItem();
        }
    }

    /** Writes a session. For a session that has ended, writes only the fields that can still be observed. */
    private static void write(SessionState.Frozen session, boolean ended, ByteSink sink) {
        sink.number(session.number());
        sink.u8((session.attached() ? ATTACHED : 0) | (ended ? ENDED : 0));
        StoredValueCodec.sessionId(session.id(), sink);
        sink.number(session.leaseMillis());
        sink.number(session.lastEvent());
        if (ended) {
            return;
        }
        StoredValueCodec.time(session.expiresAtMillis(), sink);
        sink.number(session.attachment());
        sink.number(session.floor());
        sink.number(session.finished().size());
        session.finished().forEach((first, last) -> {
            sink.number(first);
            sink.number(last - first);
        });
        long[] undecided = session.undecided().clone();
        Arrays.sort(undecided);
        sink.numbers(undecided);
    }

    static void readSession(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SessionTable sessions = to.state().sessions();
        long number = to.requireIssued(source.number(), sessions.lastNumber(), source);
        int flags = source.u8();
        RestoreContext.require(flags <= ENDED, "invalid session flags", source);
        SessionId id = StoredValueCodec.sessionId(source);
        long lease = source.number();
        long lastEvent = source.number();
        RestoreContext.require(
                lease > 0 && lastEvent >= 0, "a session has an invalid lease duration or event number", source);
        SessionState session = new SessionState(number, id, lease, to.state().limits());
        if (flags == ENDED) {
            session.detach();
            session.events().lastNumber(lastEvent);
            RestoreContext.require(to.ended().put(number, session) == null, "duplicate session", source);
            return;
        }
        session.restore(new SessionState.Frozen(
                number,
                id,
                lease,
                StoredValueCodec.time(source),
                flags == ATTACHED,
                source.number(),
                source.number(),
                finished(source),
                source.numbers("pending transaction requests"),
                new Long2ObjectRBTreeMap<>(),
                lastEvent,
                List.of()));
        RestoreContext.require(sessions.restore(session), "duplicate session", source);
    }

    private static Long2LongRBTreeMap finished(ByteSource source) throws MalformedBytesException {
        int count = source.count(2, "ranges of acknowledged requests");
        var finished = new Long2LongRBTreeMap();
        long last = -1;
        for (int i = 0; i < count; i++) {
            long first = source.number();
            RestoreContext.require(
                    first > last, "the ranges of acknowledged requests are not in ascending order", source);
            last = first + source.number();
            RestoreContext.require(last >= first, "a range of acknowledged requests ends before it starts", source);
            finished.put(first, last);
        }
        return finished;
    }

    void writeReceipts(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.RECEIPTS);
        for (CapturedSession kept : inOrder()) {
            if (kept.ended()) {
                continue;
            }
            for (Map.Entry<Long, SessionState.Receipt> each :
                    kept.session().receipts().entrySet()) {
                ByteSink sink = out.sink();
                sink.number(kept.session().number());
                sink.number(each.getKey());
                OutcomeCodec.write(each.getValue().outcome(), codec, sink);
                long[] until = each.getValue().restoreUntilMillis();
                sink.number(until.length);
                for (long moment : until) {
                    StoredValueCodec.time(moment, sink);
                }
                out.endItem();
            }
        }
    }

    static void readReceipt(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SessionState session = to.session(source);
        long sequence = source.number();
        CommandOutcome.Retained outcome = OutcomeCodec.read(source, to.entries());
        long[] until = new long[source.count(1, "moments")];
        for (int i = 0; i < until.length; i++) {
            until[i] = StoredValueCodec.time(source);
        }
        RestoreContext.require(session.receipt(sequence) == null, "duplicate receipt", source);
        RestoreContext.require(
                session.restore(sequence, outcome, until),
                "the number of expiry times in a receipt does not match its number of entries",
                source);
        if (until.length > 0) {
            for (FoundEntry entry : SessionState.entriesOf(outcome)) {
                to.requireIssued(entry.entryId(), to.state().store().lastId(), source);
                to.requireFields(entry.typeId(), entry.fields(), source);
                to.restoreUnconfirmedTake(entry.entryId(), session, source);
            }
        }
    }

    void writeEvents(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.EVENTS);
        for (CapturedSession kept : inOrder()) {
            for (Completions.Event event : kept.session().events()) {
                ByteSink sink = out.sink();
                sink.number(event.session());
                sink.number(event.number());
                sink.number(event.registration());
                sink.number(event.sequenceNumber());
                sink.flag(event.visibility());
                FoundEntry entry = event.entry();
                sink.flag(entry != null);
                if (entry != null) {
                    codec.write(entry, sink);
                }
                out.endItem();
            }
        }
    }

    static void readEvent(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SessionState session = to.anySession(source);
        var event = new Completions.Event(
                session.number(),
                to.requireIssued(source.number(), session.events().lastNumber(), source),
                source.number(),
                source.number(),
                source.flag(),
                source.flag() ? to.entries().read(source) : null);
        session.events().add(event);
    }
}
