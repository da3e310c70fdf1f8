package org.gridspace.server.engine.image;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;
import org.gridspace.server.engine.command.Parts;
import org.gridspace.server.engine.entries.EntryLock;
import org.gridspace.server.engine.entries.Pattern;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.session.Scope;
import org.gridspace.server.engine.session.ScopeLedger;
import org.gridspace.server.engine.session.Session;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.Template;
import org.jspecify.annotations.Nullable;

/** An engine that is being restored: what has been read so far, and what items may refer to. */
final class Restoration {
    private final SpaceState state;
    private final Map<Long, Session> ended = new HashMap<>();
    private final List<ScopeLedger> ledgers = new ArrayList<>();
    private final HeapItems heapItems = new HeapItems();
    private boolean begun;
    private long lastEntry;

    /** Reads one item. */
    @FunctionalInterface
    private interface Item {
        void read(ByteSource source, Restoration to) throws MalformedBytesException;
    }

    private static final Map<Integer, Item> ITEMS = Map.ofEntries(
            Map.entry(ImageSection.Kinds.SPACE, SpaceSection::read),
            Map.entry(ImageSection.Kinds.TYPES, TypeSection::read),
            Map.entry(ImageSection.Kinds.SESSIONS, SessionSection::readSession),
            Map.entry(ImageSection.Kinds.TRANSACTIONS, TransactionSection::read),
            Map.entry(ImageSection.Kinds.LEDGERS, ScopeSection::readLedger),
            Map.entry(ImageSection.Kinds.SCOPES, ScopeSection::readScope),
            Map.entry(ImageSection.Kinds.RECEIPTS, SessionSection::readReceipt),
            Map.entry(ImageSection.Kinds.REGISTRATIONS, GrantSection::readRegistration),
            Map.entry(ImageSection.Kinds.MATCH_SETS, GrantSection::readMatchSet),
            Map.entry(ImageSection.Kinds.EVENTS, SessionSection::readEvent),
            Map.entry(ImageSection.Kinds.WAITS, WaitSection::read),
            Map.entry(ImageSection.Kinds.ENTRIES, EntrySection::read),
            Map.entry(ImageSection.Kinds.LOCKS, LockSection::read),
            Map.entry(ImageSection.Kinds.REPEATED, WaitSection::readRepeated),
            Map.entry(ImageSection.Kinds.HEAPS, HeapItems::read),
            Map.entry(ImageSection.Kinds.TALLIES, TallySection::read),
            Map.entry(ImageSection.Kinds.ACCESS, AccessSection::read),
            Map.entry(ImageSection.Kinds.PARTIES, EntrySection::readParty));

    Restoration(SpaceState state) {
        this.state = state;
    }

    SpaceState state() {
        return state;
    }

    /** Reads the items of a block. */
    void read(int kind, ByteSource block) throws MalformedBytesException {
        Item item = ITEMS.get(kind);
        if (item == null) {
            throw block.wrong("nothing has the kind " + kind);
        }
        if (begun == (kind == ImageSection.Kinds.SPACE)) {
            throw block.wrong("an image that doesn't begin with the space, once");
        }
        begun = true;
        while (block.remaining() > 0) {
            item.read(block, this);
        }
    }

    /** What is missing when all has been read; empty if nothing is. */
    String finish() {
        if (!begun) {
            return "an image of nothing";
        }
        state.heaps().weighAll();
        state.locks().linkAll();
        for (Session session : state.sessions().all()) {
            session.unconfirmed().retain(state.contents().table()::contains);
        }
        return state.contents().dropStrayLocks() ? "" : "an entry of a transaction isn't there";
    }

    /** A number that was given after 0 and not after {@code last}. */
    long given(long number, long last, ByteSource source) throws MalformedBytesException {
        require(number > 0 && number <= last, "a number that was never given", source);
        return number;
    }

    static void require(boolean condition, String orElse, ByteSource source) throws MalformedBytesException {
        if (!condition) {
            throw source.wrong(orElse);
        }
    }

    /** Sessions that have ended and are needed no less. */
    Map<Long, Session> ended() {
        return ended;
    }

    List<ScopeLedger> ledgers() {
        return ledgers;
    }

    /** Reads what heaps consist of. */
    HeapItems heapItems() {
        return heapItems;
    }

    /** The open session that is named here. */
    Session session(ByteSource source) throws MalformedBytesException {
        return found(state.sessions().get(source.number()), "a session", source);
    }

    /** The session that is named here, open or not. */
    Session anySession(ByteSource source) throws MalformedBytesException {
        long number = source.number();
        Session open = state.sessions().get(number);
        return open != null ? open : found(ended.get(number), "a session", source);
    }

    /** The transaction that is named here, or null for 0. */
    @Nullable
    Transaction transaction(ByteSource source) throws MalformedBytesException {
        long number = source.number();
        return number == 0 ? null : found(state.transactions().get(number), "a transaction", source);
    }

    /** The type that is named here. */
    TypeNode type(int number, ByteSource source) throws MalformedBytesException {
        return found(state.types().node(number), "a type", source);
    }

    static <T> T found(@Nullable T wanted, String what, ByteSource source) throws MalformedBytesException {
        if (wanted == null) {
            throw source.wrong(what + " that isn't there");
        }
        return wanted;
    }

    /** The templates that stand here, as the session uses them. */
    List<Pattern> patterns(Session session, ByteSource source) throws MalformedBytesException {
        List<Template> templates = Parts.templates(source);
        require(state.checks().refusalOfTemplates(templates) == null, "templates that nobody can have", source);
        return Scope.confined(state.checks().patterns(templates), session);
    }

    /** Makes sure that an entry can have these fields. */
    void requireFields(int typeId, byte[] fields, ByteSource source) throws MalformedBytesException {
        TypeNode type = type(typeId, source);
        require(type.parent() != null, "an entry of no type", source);
        try {
            PackedFields.validate(fields, type.fieldCount());
        } catch (IllegalArgumentException e) {
            throw source.wrong("fields that don't fit the type");
        }
    }

    /** An entry that a session took and hasn't confirmed is held by it if it's among the entries. */
    void mayBeHeld(long entry, Session session, ByteSource source) throws MalformedBytesException {
        if (state.turn().level() >= 2) {
            EntryLock lock = state.contents().lock(entry);
            require(lock.isFree(), "an entry that two have", source);
            lock.takenBy(session.unconfirmed());
            session.unconfirmed().hold(entry);
        }
    }

    /** The next entry's number, so much after the last one's. */
    long nextEntry(long step, ByteSource source) throws MalformedBytesException {
        lastEntry =
                given(Parts.following(lastEntry, step, source), state.contents().lastId(), source);
        return lastEntry;
    }
}
