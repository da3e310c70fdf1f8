package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.LeasedQuery;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.session.TransactionTable;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.wire.LeaseKind;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the types, entries and transactions to which one session's requests can refer. Access control
 * uses the view to check a request before the request is appended to the command log. The view shows only the commands
 * that have been applied. Methods accept IDs as the session sends them. A scoped session (the restricted session of a
 * task) uses IDs that differ from the space's own IDs. Confined to the engine's thread.
 */
public final class SessionView {
    private final SpaceState state;
    private final EntryStore store;
    private final SessionState session;
    private final @Nullable SessionScope scope;

    /**
     * An entry type in the space.
     *
     * @param id the space's own ID of the type
     * @param isJobEntry the result of {@link EntryType#isJobEntry}
     */
    public record DefinedType(int id, EntryType type, int fieldCount, boolean isJobEntry) {
        private static DefinedType of(TypeNode node) {
            return new DefinedType(node.id(), node.type(), node.fieldCount(), node.isJobEntry());
        }
    }

    /**
     * An entry in the space.
     *
     * @param writer the {@linkplain SessionId#party() party} that wrote the entry, or 0 if that is unknown
     */
    public record StoredEntry(DefinedType type, byte[] fields, long writer) {}

    /**
     * Creates the view of a session.
     *
     * @throws IllegalArgumentException if the session does not exist
     */
    public SessionView(SpaceEngine engine, long number) {
        this.state = engine.state();
        this.store = state.store();
        SessionState found = state.sessions().get(number);
        if (found == null) {
            throw new IllegalArgumentException("there is no session " + number);
        }
        this.session = found;
        this.scope = found.scope();
    }

    /** Returns the entries that the transactions of all sessions of a party have taken. Scans all sessions. */
    public static List<StoredEntry> heldBy(SpaceEngine engine, long party) {
        List<StoredEntry> held = new ArrayList<>();
        for (SessionState each : engine.state().sessions().all()) {
            if (each.id().party() == party && each.scope() == null) {
                held.addAll(new SessionView(engine, each.number()).held());
            }
        }
        return held;
    }

    /** Returns whether the space has an entry that matches a well-formed template, even a held one. */
    public static boolean contains(SpaceEngine engine, PackedEntry template) {
        return first(engine.state(), template) >= 0;
    }

    private static long first(SpaceState state, PackedEntry template) {
        TypeNode type = state.types().find(template.type());
        if (type == null) {
            return -1;
        }
        EntryStore store = state.store();
        var pattern = CompiledTemplate.of(type, new EncodedTemplate(type.id(), template.fields()), store.hash());
        long visible = store.visible().first(pattern, id -> true);
        return visible >= 0 ? visible : store.held().first(pattern, id -> true);
    }

    /** Returns whether this is the scoped session of a task. */
    public boolean isScoped() {
        return scope != null;
    }

    /** Returns the party to which the session belongs. */
    public long party() {
        return session.id().party();
    }

    /** Returns whether a request has completed, so that the engine never executes its sequence number again. */
    public boolean isDone(long sequence) {
        return session.isFinished(sequence) || session.receipt(sequence) != null;
    }

    /** Returns the number of the session. */
    public long number() {
        return session.number();
    }

    /** Returns whether the session has ended. */
    public boolean hasEnded() {
        return state.sessions().get(session.number()) == null;
    }

    /** Returns the number of locks that the session owns or waits for. */
    public int lockCount() {
        return session.holds().size() + session.lockWaits().size();
    }

    /** Returns whether the request with the given sequence number is waiting for a lock. */
    public boolean waitsForLock(long sequence) {
        return session.lockWaits().containsKey(sequence);
    }

    /** Returns whether the request with the given sequence number is waiting for an entry, a lock or a monitor. */
    public boolean isBlocked(long sequence) {
        return session.waits().containsKey(sequence) || waitsForLock(sequence);
    }

    /** Returns whether the request with the given sequence number is waiting to take or claim an entry. */
    public boolean waitsToTake(long sequence) {
        BlockedRequest wait = session.waits().get(sequence);
        return wait != null && wait.parameters().takes();
    }

    /** Returns whether a transaction is one of this unscoped session's own, which no other session can use. */
    public boolean owns(long transaction) {
        return scope == null && session.transactions().containsKey(transaction);
    }

    /** Returns the type with the given ID, or null if the session knows no such type. */
    public @Nullable DefinedType type(int id) {
        TypeNode node = scope == null ? state.types().node(id) : scope.types().node(id);
        return node == null ? null : DefinedType.of(node);
    }

    /** Returns whether a type is defined in the space. */
    public boolean isDefined(EntryType type) {
        return state.types().find(type) != null;
    }

    /** Returns the size in bytes of a heap of shared objects, or -1 if there is no such heap. */
    public long sizeOf(HeapId id) {
        HeapState heap = state.heaps().get(id);
        return heap == null ? -1 : heap.nodes().weight();
    }

    /** Returns the number of visible entries of exactly the given type. */
    public int count(DefinedType type) {
        return store.visible().count(node(type));
    }

    /** Returns the number of visible entries of a type that this session's party has written. Scans all of the type. */
    public int countOwn(DefinedType type) {
        var any = new EncodedTemplate(type.id(), PackedFields.pack(new byte[type.fieldCount()][]));
        int[] count = {0};
        store.visible().first(CompiledTemplate.of(node(type), any, store.hash()), id -> {
            StoredEntry entry = stored(id);
            count[0] += entry != null && entry.writer() == party() ? 1 : 0;
            return false;
        });
        return count[0];
    }

    /** Returns the entry with the given ID, or null if there is none. */
    public @Nullable StoredEntry entry(long id) {
        return stored(scope == null ? id : scope.entryOf(id));
    }

    /** Returns the oldest entry that matches a well-formed template, even a held one, or null if there is none. */
    public @Nullable StoredEntry find(PackedEntry template) {
        return stored(first(state, template));
    }

    /**
     * Returns the entries that one of the session's own transactions has taken, without those that have expired or
     * were cancelled since. Returns an empty list for any other transaction.
     */
    public List<StoredEntry> takenUnder(long transaction) {
        Transaction own = session.transactions().get(transaction);
        return own == null ? List.of() : takenUnder(List.of(own));
    }

    /**
     * Returns the entries that all of the session's own transactions have taken. For a scoped session, returns the
     * entries of the transaction under which it was opened.
     */
    public List<StoredEntry> held() {
        return takenUnder(scope == null ? session.transactions().values() : List.of(scope.hold()));
    }

    /** Returns whether one of this unscoped session's own transactions has taken the entry with the given ID. */
    public boolean hasTaken(long id) {
        return session.transactions().values().stream()
                .anyMatch(own -> own.taken().contains(id));
    }

    /** Returns whether the scope of this session includes an entry. False if the session is not scoped. */
    public boolean isInScope(StoredEntry entry) {
        return scope != null && scope.covers(node(entry.type()), entry.fields());
    }

    /**
     * Returns the types that a registration or match set of this session's party selects. Returns an empty list if it
     * does not exist or belongs to another party.
     */
    public List<DefinedType> typesSelectedBy(LeaseKind kind, long id) {
        LeasedQuery query = kind == LeaseKind.REGISTRATION
                ? state.registrations().grants().get(id)
                : state.matchSets().grants().get(id);
        return query == null || query.session().id().party() != party()
                ? List.of()
                : query.patterns().stream()
                        .map(pattern -> DefinedType.of(pattern.type()))
                        .toList();
    }

    /** Returns whether a transaction ID is one that clients choose, and that any session may use. */
    public static boolean isSharedTransaction(long id) {
        return id >= TransactionTable.FIRST_SHARED;
    }

    /** Returns the engine's refusal of an unknown type. */
    public static CommandOutcome.Refused unknownType() {
        return RequestValidator.unknownType();
    }

    /** Returns the engine's refusal of an unknown lease. */
    public static CommandOutcome.Refused unknownLease() {
        return RequestValidator.unknownLease();
    }

    /** Returns the engine's refusal of an unknown transaction. */
    public static CommandOutcome.Refused unknownTransaction(long id) {
        return RequestValidator.unknownTransaction(id);
    }

    /** Returns the engine's refusal of fields that do not fit their type. */
    public static CommandOutcome.Refused malformed() {
        return RequestValidator.malformed();
    }

    private TypeNode node(DefinedType type) {
        return Objects.requireNonNull(state.types().node(type.id()));
    }

    private List<StoredEntry> takenUnder(Iterable<Transaction> transactions) {
        List<StoredEntry> taken = new ArrayList<>(1);
        for (Transaction transaction : transactions) {
            for (long id : transaction.taken()) {
                StoredEntry entry = stored(id);
                if (entry != null) {
                    taken.add(entry);
                }
            }
        }
        return taken;
    }

    private @Nullable StoredEntry stored(long id) {
        EntryTable table = store.table();
        return id > 0 && table.contains(id)
                ? new StoredEntry(DefinedType.of(store.typeOf(id)), table.fields(id), table.party(id))
                : null;
    }
}
