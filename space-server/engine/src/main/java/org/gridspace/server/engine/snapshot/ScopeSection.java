package org.gridspace.server.engine.snapshot;

import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.BlockWriter;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;

/**
 * Snapshot sections for scoped sessions (the restricted sessions of tasks) and for the state that all sessions of one
 * scope share.
 */
final class ScopeSection {
    private final List<CapturedScopeState> ledgers = new ArrayList<>();
    private final List<CapturedScopedSession> sessions = new ArrayList<>();

    private record CapturedScopeState(
            SharedScopeState.Key key,
            boolean made,
            EntryType[] named,
            Long2IntOpenHashMap written,
            long forgetAgainMillis) {}

    private record CapturedScopedSession(
            long session,
            SharedScopeState.Key ledger,
            long parent,
            long hold,
            long longestLeaseMillis,
            long key,
            int[] types,
            int defined) {}

    ScopeSection(SpaceState state) {
        for (SharedScopeState ledger : state.scopes().ledgers().values()) {
            ledgers.add(new CapturedScopeState(
                    ledger.key(),
                    ledger.hasCreatedTypes(),
                    ledger.definedTypes(),
                    ledger.quota().freeze(),
                    ledger.quota().nextPurgeMillis()));
        }
        if (ledgers.isEmpty()) {
            return; // Without shared scope state there are no scoped sessions either.
        }
        for (SessionState session : state.sessions().all()) {
            SessionScope scope = session.scope();
            if (scope != null) {
                sessions.add(new CapturedScopedSession(
                        session.number(),
                        scope.ledger().key(),
                        scope.parent().number(),
                        scope.hold().id(),
                        scope.longestLeaseMillis(),
                        scope.key(),
                        scope.types().knownIds(),
                        scope.types().defined()));
            }
        }
    }

    private List<CapturedScopeState> inOrder() {
        var inOrder = new ArrayList<>(ledgers);
        inOrder.sort(Comparator.comparing(CapturedScopeState::key));
        return inOrder;
    }

    void writeLedgers(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.LEDGERS);
        for (CapturedScopeState ledger : inOrder()) {
            write(ledger, out.sink());
            out.endItem();
        }
    }

    private static void write(CapturedScopeState ledger, ByteSink sink) {
        ledger.key().write(sink);
        sink.flag(ledger.made());
        StoredValueCodec.time(ledger.forgetAgainMillis(), sink);
        sink.number(ledger.named().length);
        for (EntryType type : sorted(ledger.named())) {
            StoredValueCodec.type(type, sink);
        }
        long[] written = ledger.written().keySet().toLongArray();
        Arrays.sort(written);
        sink.number(written.length);
        for (long entry : written) {
            sink.number(entry);
            sink.number(ledger.written().get(entry));
        }
    }

    /** Returns a copy of the types, sorted by their encoded bytes. */
    private static EntryType[] sorted(EntryType[] types) {
        var bytes = new HashMap<EntryType, byte[]>();
        for (EntryType type : types) {
            var sink = new ByteSink(256);
            StoredValueCodec.type(type, sink);
            bytes.put(type, sink.toByteArray());
        }
        EntryType[] sorted = types.clone();
        Arrays.sort(sorted, Comparator.comparing(bytes::get, Arrays::compareUnsigned));
        return sorted;
    }

    static void readLedger(ByteSource source, RestoreContext to) throws MalformedBytesException {
        var key = SharedScopeState.Key.read(source);
        var ledger = new SharedScopeState(key);
        boolean made = source.flag();
        ledger.quota().nextPurgeMillis(StoredValueCodec.time(source));
        ledger.restoreCreatedTypes(made);
        for (int count = source.count(1, "types"); count > 0; count--) {
            ledger.addDefinedType(StoredValueCodec.type(source), false);
        }
        long last = 0;
        for (int count = source.count(2, "entries"); count > 0; count--) {
            long entry = source.number();
            RestoreContext.require(entry > last, "the entry IDs of a scope are not in ascending order", source);
            ledger.quota().written(entry, source.number(Integer.MAX_VALUE, "bytes"));
            last = entry;
        }
        RestoreContext.require(to.state().scopes().ledgers().put(key, ledger) == null, "duplicate scope", source);
        to.ledgers().add(ledger);
    }

    void writeScopes(BlockWriter out) throws IOException {
        out.begin(SnapshotSection.Kinds.SCOPES);
        Map<SharedScopeState.Key, Integer> places = new HashMap<>();
        inOrder().forEach(ledger -> places.put(ledger.key(), places.size()));
        var inOrder = new ArrayList<>(sessions);
        inOrder.sort(Comparator.comparingLong(CapturedScopedSession::session));
        for (CapturedScopedSession session : inOrder) {
            ByteSink sink = out.sink();
            sink.number(session.session());
            sink.number(places.getOrDefault(session.ledger(), places.size()));
            sink.number(session.parent());
            sink.number(session.hold());
            sink.number(session.longestLeaseMillis());
            sink.u64(session.key());
            sink.number(session.defined());
            sink.number(session.types().length);
            for (int type : session.types()) {
                sink.number(type);
            }
            out.endItem();
        }
    }

    static void readScope(ByteSource source, RestoreContext to) throws MalformedBytesException {
        SessionState session = to.session(source);
        int place = source.int32("scope");
        RestoreContext.require(
                place >= 0 && place < to.ledgers().size(),
                "a scoped session refers to a scope that does not exist",
                source);
        SessionState parent = to.session(source);
        Transaction hold = RestoreContext.requirePresent(
                to.transaction(source), "the transaction that a scoped session depends on", source);
        RestoreContext.require(
                session.scope() == null && hold.session() == parent && parent != session,
                "a scoped session is listed twice or has an invalid parent session",
                source);
        SessionScope scope = to.state()
                .scopes()
                .makeScoped(session, to.ledgers().get(place), parent, hold, source.number(), source.u64());
        int defined = source.number(Integer.MAX_VALUE, "types");
        var types = new ArrayList<TypeNode>();
        for (int count = source.count(1, "types"); count > 0; count--) {
            types.add(to.type(source.int32("type"), source));
        }
        scope.types().restore(types, defined);
    }
}
