package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.StoredValueCodec;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.SessionScope;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.EncodedTemplate;
import org.jspecify.annotations.Nullable;

/** Reads the blocks of a snapshot into an empty space, and resolves references to items that were read earlier. */
final class RestoreContext {
    private final SpaceState state;
    private final Map<Long, SessionState> ended = new HashMap<>();
    private final List<SharedScopeState> ledgers = new ArrayList<>();
    private final HeapSectionReader heapReader = new HeapSectionReader();
    private FoundEntryCodec entries;
    private boolean begun;
    private long lastEntry;

    /** Reads one item of a snapshot. */
    @FunctionalInterface
    private interface ItemReader {
        void read(ByteSource source, RestoreContext to) throws IOException;
    }

    private static final Map<Integer, ItemReader> ITEMS = Map.ofEntries(
            Map.entry(SnapshotSection.Kinds.SPACE, SpaceHeaderSection::read),
            Map.entry(SnapshotSection.Kinds.TYPES, TypeSection::read),
            Map.entry(SnapshotSection.Kinds.SESSIONS, SessionSection::readSession),
            Map.entry(SnapshotSection.Kinds.TRANSACTIONS, TransactionSection::read),
            Map.entry(SnapshotSection.Kinds.LEDGERS, ScopeSection::readLedger),
            Map.entry(SnapshotSection.Kinds.SCOPES, ScopeSection::readScope),
            Map.entry(SnapshotSection.Kinds.RECEIPTS, SessionSection::readReceipt),
            Map.entry(SnapshotSection.Kinds.REGISTRATIONS, RegistrationAndMatchSetSection::readRegistration),
            Map.entry(SnapshotSection.Kinds.MATCH_SETS, RegistrationAndMatchSetSection::readMatchSet),
            Map.entry(SnapshotSection.Kinds.EVENTS, SessionSection::readEvent),
            Map.entry(SnapshotSection.Kinds.WAITS, BlockedRequestSection::read),
            Map.entry(SnapshotSection.Kinds.ENTRIES, EntrySection::read),
            Map.entry(SnapshotSection.Kinds.LOCKS, LockSection::read),
            Map.entry(SnapshotSection.Kinds.REPEATED, BlockedRequestSection::readRepeated),
            Map.entry(SnapshotSection.Kinds.HEAPS, HeapSectionReader::read),
            Map.entry(SnapshotSection.Kinds.TALLIES, OperationCountSection::read),
            Map.entry(SnapshotSection.Kinds.ACCESS, AccessRulesSection::read),
            Map.entry(SnapshotSection.Kinds.PARTIES, EntrySection::readParty),
            Map.entry(SnapshotSection.Kinds.CLOCK, AttemptSection::readClock),
            Map.entry(SnapshotSection.Kinds.TIMES_OF_DAY, AttemptSection::readTimeOfDay),
            Map.entry(SnapshotSection.Kinds.ATTEMPTS, AttemptSection::read),
            Map.entry(SnapshotSection.Kinds.RETRIES, AttemptSection::readRetry),
            Map.entry(SnapshotSection.Kinds.PLACES, PlaceSection::read),
            Map.entry(SnapshotSection.Kinds.THROTTLES, ThrottleSection::read),
            Map.entry(SnapshotSection.Kinds.TURNS, TurnSection::read),
            Map.entry(SnapshotSection.Kinds.BARS, AttemptSection::readBar));

    RestoreContext(SpaceState state) {
        this.state = state;
        this.entries = new FoundEntryCodec(state.store().largeValues().values(), null);
    }

    FoundEntryCodec entries() {
        return entries;
    }

    void entries(FoundEntryCodec codec) {
        entries = codec;
    }

    SpaceState state() {
        return state;
    }

    /** Reads all items of a block. */
    void read(int kind, ByteSource block) throws IOException {
        ItemReader item = ITEMS.get(kind);
        if (item == null) {
            throw block.malformed("unknown snapshot block kind " + kind);
        }
        if (begun == (kind == SnapshotSection.Kinds.SPACE)) {
            throw block.malformed("a snapshot must start with exactly one header block");
        }
        begun = true;
        while (block.remaining() > 0) {
            item.read(block, this);
        }
    }

    /**
     * Completes the restore after the last block. Returns a description of what is missing from the snapshot, or an
     * empty string if nothing is.
     */
    String finish() {
        if (!begun) {
            return "the snapshot is empty";
        }
        state.heaps().updateAllSizes();
        state.locks().linkAll();
        for (SessionState session : state.sessions().all()) {
            session.unconfirmed().retain(state.store().table()::contains);
        }
        return state.store().dropOrphanedLocks()
                ? ""
                : "an entry that a transaction has written is missing from the snapshot";
    }

    /**
     * Checks that {@code number} is an ID that has been issued, that is, between 1 and {@code last}, and returns it.
     */
    long requireIssued(long number, long last, ByteSource source) throws MalformedBytesException {
        require(number > 0 && number <= last, "an ID is outside the range of IDs issued so far", source);
        return number;
    }

    static void require(boolean condition, String message, ByteSource source) throws MalformedBytesException {
        if (!condition) {
            throw source.malformed(message);
        }
    }

    /** Returns the sessions that have ended but are still referenced by registrations, by session number. */
    Map<Long, SessionState> ended() {
        return ended;
    }

    List<SharedScopeState> ledgers() {
        return ledgers;
    }

    /** Returns the reader for the items of the heap section. */
    HeapSectionReader heapReader() {
        return heapReader;
    }

    /** Reads a session number and returns the open session with that number. */
    SessionState session(ByteSource source) throws MalformedBytesException {
        return requirePresent(state.sessions().get(source.number()), "a referenced session", source);
    }

    /** Reads a session number and returns the session with that number, whether it is open or has ended. */
    SessionState anySession(ByteSource source) throws MalformedBytesException {
        long number = source.number();
        SessionState open = state.sessions().get(number);
        return open != null ? open : requirePresent(ended.get(number), "a referenced session", source);
    }

    /** Reads a transaction ID and returns that transaction, or null if the ID is 0. */
    @Nullable
    Transaction transaction(ByteSource source) throws MalformedBytesException {
        long number = source.number();
        return number == 0
                ? null
                : requirePresent(state.transactions().get(number), "a referenced transaction", source);
    }

    /** Returns the entry type with the given ID. */
    TypeNode type(int number, ByteSource source) throws MalformedBytesException {
        return requirePresent(state.types().node(number), "a referenced entry type", source);
    }

    static <T> T requirePresent(@Nullable T wanted, String what, ByteSource source) throws MalformedBytesException {
        if (wanted == null) {
            throw source.malformed(what + " is missing from the snapshot");
        }
        return wanted;
    }

    /** Reads a list of templates and converts them to patterns, restricted to the session's scope if it has one. */
    List<CompiledTemplate> patterns(SessionState session, ByteSource source) throws MalformedBytesException {
        List<EncodedTemplate> templates = StoredValueCodec.templates(source);
        require(state.validator().refusalOfTemplates(templates) == null, "invalid templates", source);
        return SessionScope.restrictToScope(state.validator().patterns(templates), session);
    }

    /** Checks that the packed fields are valid for an entry of the given type. */
    void requireFields(int typeId, byte[] fields, ByteSource source) throws MalformedBytesException {
        TypeNode type = type(typeId, source);
        require(type.parent() != null, "an entry has the root type, which cannot have entries", source);
        try {
            PackedFields.validate(fields, type.fieldCount());
        } catch (IllegalArgumentException e) {
            throw source.malformed("the fields of an entry do not match its type");
        }
    }

    /**
     * Marks an entry as held by the session that took it without acknowledging the take. If the entry turns out not to
     * be in the snapshot, {@link #finish} removes the mark again.
     */
    void restoreUnconfirmedTake(long entry, SessionState session, ByteSource source) throws MalformedBytesException {
        if (state.context().level() >= 2) {
            EntryLock lock = state.store().lock(entry);
            require(lock.isFree(), "an entry is held by two sessions or transactions", source);
            lock.takenBy(session.unconfirmed());
            session.unconfirmed().hold(entry);
        }
    }

    /** Returns the ID of the next entry, which is {@code step} greater than the ID of the previous entry. */
    long nextEntry(long step, ByteSource source) throws MalformedBytesException {
        lastEntry = requireIssued(
                StoredValueCodec.addDelta(lastEntry, step, source),
                state.store().lastId(),
                source);
        return lastEntry;
    }
}
