package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2ObjectMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectMaps;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.NewEntry;
import org.jspecify.annotations.Nullable;

/** The entries with their locks: what is visible to everybody, what transactions hold back, and who may have what. */
public final class Contents {
    private static final LongPredicate ANY = id -> true;

    private final FieldHash hash;
    private final EntryTable table = new EntryTable();
    private final TypeTree types;
    private final Shelf open;
    private final Shelf held;
    private final Long2ObjectOpenHashMap<EntryLock> locks = new Long2ObjectOpenHashMap<>();
    private final Arrivals arrivals = new Arrivals();
    private final Deadlines deadlines = new Deadlines(table);
    private final List<Watches<?>> watches = new ArrayList<>(2);
    private long lastId;
    private long unusedLooks; // or the looks would be optimized away

    public Contents(TypeTree types, FieldHash hash) {
        this.types = types;
        this.hash = hash;
        this.open = new Shelf(0, table, types, hash, arrivals);
        this.held = new Shelf(1, table, types, hash, arrivals);
    }

    /** How much memory the indexes take that queries have had made, in bytes. */
    public long indexBytes() {
        long bytes = 0;
        for (TypeNode type : types.nodes()) {
            bytes += type.part(0).indexBytes() + type.part(1).indexBytes();
        }
        return bytes;
    }

    public EntryTable table() {
        return table;
    }

    /** What everybody may see. */
    public Shelf open() {
        return open;
    }

    /** What transactions took or have not committed. */
    public Shelf held() {
        return held;
    }

    /** Who comes, or comes back, to any shelf. */
    public Arrivals arrivals() {
        return arrivals;
    }

    public FieldHash hash() {
        return hash;
    }

    public Deadlines deadlines() {
        return deadlines;
    }

    /** A place for watches of another sort, which find what matches them among these entries. */
    public <W extends Watch> Watches<W> newWatches() {
        var made = new Watches<W>(hash);
        watches.add(made);
        return made;
    }

    /** A new entry, on no shelf yet. */
    public long insert(NewEntry entry, long nowMillis) {
        long id = ++lastId;
        unusedLooks = open.touch(id, types.node(entry.typeId()), entry.fields(), watches);
        insert(id, entry.typeId(), entry.fields(), SpaceTime.after(nowMillis, entry.leaseMillis()));
        typeOf(id).tally().write();
        return id;
    }

    /** An entry that comes back under its old number, on no shelf yet. */
    public void insert(long id, int typeId, byte[] fields, long expiresAtMillis) {
        table.insert(id, typeId, fields, expiresAtMillis);
        typeOf(id).tally().weigh(fields.length);
        deadlines.note(id, expiresAtMillis);
    }

    /** Counts those of some entries to a party that are still there. */
    public void countTo(long party, long[] ids) {
        for (long id : ids) {
            table.countTo(party, id);
        }
    }

    public void renew(long id, long expiresAtMillis) {
        long before = table.expiresAtMillis(id);
        table.setExpiry(id, expiresAtMillis);
        if (expiresAtMillis < before) {
            deadlines.note(id, expiresAtMillis);
        }
    }

    /** Takes an entry out for good, wherever it stands. */
    public void remove(long id) {
        unshelve(id);
        locks.remove(id);
        typeOf(id).tally().weigh(-table.fields(id).length);
        table.remove(id);
    }

    /** Takes an entry off its shelf, if it's on one. */
    public void unshelve(long id) {
        if (open.contains(id)) {
            open.remove(id);
        } else if (held.contains(id)) {
            held.remove(id);
        }
    }

    public TypeNode typeOf(long id) {
        TypeNode type = types.node(table.typeId(id));
        if (type == null) {
            throw new IllegalStateException("an entry without a type");
        }
        return type;
    }

    /** The lock of an entry, made if there is none. */
    public EntryLock lock(long id) {
        return locks.computeIfAbsent(id, ignored -> new EntryLock());
    }

    public @Nullable EntryLock lockIfAny(long id) {
        return locks.get(id);
    }

    /** Forgets a lock that nobody holds. */
    public void tidyLock(long id) {
        EntryLock lock = locks.get(id);
        if (lock != null && lock.isFree()) {
            locks.remove(id);
        }
    }

    /** All locks by the number of their entry. */
    public Long2ObjectMap<EntryLock> locks() {
        return Long2ObjectMaps.unmodifiable(locks);
    }

    /** The highest number that an entry has had. */
    public long lastId() {
        return lastId;
    }

    public void lastId(long id) {
        lastId = id;
    }

    /** Puts an entry that has just been inserted where its lock says. */
    public void shelve(long id) {
        EntryLock lock = locks.get(id);
        Shelf shelf = lock != null && (lock.writer() != null || lock.taker() != null) ? held : open;
        shelf.add(id);
    }

    /** Forgets the locks of entries that aren't there; false if somebody has written one of those. */
    public boolean dropStrayLocks() {
        boolean isWritten = locks.long2ObjectEntrySet().stream()
                .anyMatch(each -> each.getValue().writer() != null && !table.contains(each.getLongKey()));
        locks.long2ObjectEntrySet().removeIf(each -> !table.contains(each.getLongKey()));
        return !isWritten;
    }

    boolean matches(Pattern pattern, long id) {
        return typeOf(id).isWithin(pattern.type()) && pattern.matches(table.fields(id));
    }

    /** An entry in an answer. */
    public FoundEntry found(long id) {
        return new FoundEntry(id, table.typeId(id), table.fields(id));
    }

    /** What else must hold of a visible entry that is to be read, or taken, under that transaction or (null) none. */
    LongPredicate acceptable(boolean takes, @Nullable EntryHolder transaction) {
        return takes && !locks.isEmpty() ? id -> mayTake(id, transaction) : ANY;
    }

    /** A search by a template, in all versions of its class if it's about them; what the parameters mean stands at {@link Search}. */
    Matches search(Pattern pattern, boolean byAge, long after, boolean takes, @Nullable EntryHolder transaction) {
        if (!pattern.hasVersions()) {
            return new Search(this, pattern, byAge, after, takes, transaction);
        }
        var searches = new ArrayList<Search>();
        for (Pattern each : inVersions(pattern)) {
            searches.add(new Search(this, each, byAge, after, takes, transaction));
        }
        return new VersionSearch(searches);
    }

    /** A template for each version of its class of which there are entries that may match, its own first in any case. */
    private List<Pattern> inVersions(Pattern pattern) {
        var patterns = new ArrayList<Pattern>();
        patterns.add(pattern.exactly());
        for (ClassVersions.Other version : pattern.type().otherVersions()) {
            boolean anyThere = open.countWithin(version.type()) + held.countWithin(version.type()) > 0;
            Pattern translated = anyThere ? pattern.translated(version, hash) : null;
            if (translated != null) {
                patterns.add(translated);
            }
        }
        return patterns;
    }

    /** The entry that the transaction (or null: nobody's) may read or take now and that comes first, or -1. */
    public long find(Pattern pattern, boolean takes, @Nullable EntryHolder transaction) {
        if (pattern.hasVersions()
                || transaction != null && !transaction.written().isEmpty()) {
            return search(pattern, false, 0, takes, transaction).current();
        }
        return open.first(pattern, acceptable(takes, transaction));
    }

    /** Whether an entry that everybody sees may be taken under that transaction: nobody else has read it. */
    boolean mayTake(long id, @Nullable EntryHolder transaction) {
        EntryLock lock = locks.get(id);
        return lock == null || lock.isReadByNoneBut(transaction);
    }

    /** Whether a matching entry is out of reach only because of other transactions. */
    public boolean isBlocked(Pattern pattern, boolean takes, @Nullable EntryHolder transaction) {
        if (pattern.hasVersions()) {
            return inVersions(pattern).stream().anyMatch(each -> isBlocked(each, takes, transaction));
        }
        LongPredicate byOthers = id -> {
            EntryLock lock = locks.get(id);
            return lock != null && lock.isHeldFrom(transaction);
        };
        return held.first(pattern, byOthers) >= 0 || takes && open.first(pattern, ANY) >= 0;
    }

    /** The oldest entry above {@code after} that a transaction wrote and that matches, or -1. */
    long ownWrite(Pattern pattern, EntryHolder transaction, long after) {
        if (after == Long.MAX_VALUE) {
            return -1;
        }
        for (long id : transaction.written().tailSet(after + 1)) {
            if (matches(pattern, id)) {
                return id;
            }
        }
        return -1;
    }
}
