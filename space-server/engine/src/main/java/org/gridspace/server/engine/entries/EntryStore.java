package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2ObjectMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectMaps;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongIterable;
import it.unimi.dsi.fastutil.longs.LongIterator;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongSet;
import it.unimi.dsi.fastutil.longs.LongSortedSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.IndexMemory;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.NewEntry;
import org.jspecify.annotations.Nullable;

/**
 * Stores the entries of a space and their locks. Separates the entries that all clients can see from those that are
 * held by transactions, delayed or dead, and decides which entries a request may read or take.
 */
public final class EntryStore {
    private static final LongPredicate ANY = id -> true;
    private static final int FEW_RETRYING = 1 << 16;

    /** Up to this number, the writes of a transaction are searched without an index. */
    private static final int FEW_OWN_WRITES = 16;

    private final FieldHash hash;
    private final EntryTable table = new EntryTable();
    private final TypeTree types;
    private final LargeValues largeValues;
    private final IndexedEntrySet visible;
    private final IndexedEntrySet held;
    private final IndexedEntrySet delayed;
    private final IndexedEntrySet dead;
    private final List<IndexedEntrySet> sets; // in the order of their indexes
    private final AttemptTable attempts = new AttemptTable();
    private final ReturnedEntries returns = new ReturnedEntries();
    private final TakerTable takers = new TakerTable();
    private final Long2ObjectOpenHashMap<EntryLock> locks = new Long2ObjectOpenHashMap<>();
    private final AddedEntryFeed arrivals = new AddedEntryFeed();
    private final IndexBudget budget = new IndexBudget();
    private final GroupTable groups = new GroupTable(this, budget);
    private final TurnTable turns = new TurnTable(this);
    private final ThrottleTable throttles = new ThrottleTable();
    private final DeadlineQueue deadlines = new DeadlineQueue(table);
    private final List<WatcherIndex<?>> watches = new ArrayList<>(2);
    private long lastId;
    private long unusedPrefetchSink; // keeps the JIT from removing the prefetch reads

    public EntryStore(TypeTree types, FieldHash hash) {
        this.types = types;
        this.hash = hash;
        this.largeValues = new LargeValues(this, table, types);
        this.visible = new IndexedEntrySet(0, table, types, hash, arrivals, groups, budget);
        this.held = new IndexedEntrySet(1, table, types, hash, arrivals, groups, budget);
        this.delayed = new IndexedEntrySet(2, table, types, hash, arrivals, groups, budget);
        this.dead = new IndexedEntrySet(3, table, types, hash, arrivals, groups, budget);
        this.sets = List.of(visible, held, delayed, dead);
    }

    /** Returns the memory used by the indexes that were built for queries, in bytes. */
    public long indexBytes() {
        return budget.bytes();
    }

    /** Sets who decides whether there is memory for indexes. */
    public void limitIndexes(IndexMemory memory) {
        budget.limitBy(memory);
    }

    /**
     * Drops all indexes if their memory is needed for other data, and the idle ones if queries have long had to scan. Call it
     * between commands, when no cursor is in use.
     */
    public void trimIndexes() {
        boolean isShort = budget.bytes() > 0 && !budget.mayKeep(0);
        if (isShort || budget.endsPeriod(table.size())) {
            dropIndexes(!isShort);
        }
    }

    void dropIndexes(boolean onlyIdle) {
        sets.forEach(set -> set.dropIndexes(onlyIdle));
        groups.dropIndexes(onlyIdle);
    }

    /** Returns the rules by which entries leave the heap. */
    public LargeValues largeValues() {
        return largeValues;
    }

    public EntryTable table() {
        return table;
    }

    /** Returns the entries that all clients can see. */
    public IndexedEntrySet visible() {
        return visible;
    }

    /** Returns the entries that unfinished transactions have taken or written. */
    public IndexedEntrySet held() {
        return held;
    }

    /** Returns the entries that are absent until their due time. */
    public IndexedEntrySet delayed() {
        return delayed;
    }

    /** Returns the entries that are absent until they are revived. */
    public IndexedEntrySet dead() {
        return dead;
    }

    /** Returns all sets. Each entry is in one of them. */
    public List<IndexedEntrySet> sets() {
        return sets;
    }

    /** Returns the number of entries of exactly one type, in all sets. */
    public long count(TypeNode type) {
        return sets.stream().mapToLong(set -> set.count(type)).sum();
    }

    /** Returns the entries that have recently come back after a take. */
    public ReturnedEntries returns() {
        return returns;
    }

    /** Returns the queries with which sessions have recently taken entries. */
    public TakerTable takers() {
        return takers;
    }

    /** Returns the groups of the claims that limit the entries per value of a field. */
    public GroupTable groups() {
        return groups;
    }

    /** Returns the turns of the groups that claims have served. */
    public TurnTable turns() {
        return turns;
    }

    /** Returns the classes whose claims are paused or limited. */
    public ThrottleTable throttles() {
        return throttles;
    }

    /** Returns the failed attempts and due times of the entries. */
    public AttemptTable attempts() {
        return attempts;
    }

    /**
     * Sets the attempts and the due time of an entry, and takes the entry out of its set. A delayed or dead entry is added to
     * the set for such entries; a ready one is left in no set.
     */
    public void setAttempts(long id, AttemptTable.Row row) {
        attempts.put(id, row);
        if (row.isDead()) {
            returns.forget(id);
        } else if (row.failedAttempts() > 0) {
            returns.failed(id);
        }
        removeFromSet(id);
        if (!row.isReady()) {
            addToSet(id);
        }
    }

    /** Returns the feed of entries that are added or restored to any set. */
    public AddedEntryFeed arrivals() {
        return arrivals;
    }

    public FieldHash hash() {
        return hash;
    }

    public DeadlineQueue deadlines() {
        return deadlines;
    }

    /** Creates an index for one more kind of watcher of these entries. */
    public <W extends EntryWatcher> WatcherIndex<W> newWatches() {
        var made = new WatcherIndex<W>(hash);
        watches.add(made);
        return made;
    }

    /** Inserts a new entry and returns its ID. The entry is not yet in any set. */
    public long insert(NewEntry entry, long nowMillis) {
        long id = ++lastId;
        unusedPrefetchSink = visible.prefetch(id, types.node(entry.typeId()), entry.fields(), watches);
        insert(id, entry.typeId(), entry.fields(), SpaceTime.after(nowMillis, entry.leaseMillis()));
        largeValues.offer(id, entry.fields());
        typeOf(id).statistics().write();
        if (groups.placeOf(id) != id) {
            turns.giveBack(id);
        }
        return id;
    }

    private void insert(long id, int typeId, byte[] fields, long expiresAtMillis) {
        table.insert(id, typeId, fields, expiresAtMillis);
        typeOf(id).statistics().addBytes(fields.length);
        deadlines.schedule(id, expiresAtMillis);
        largeValues.onInserted(fields);
    }

    /** Inserts an entry or its head under its previous ID, and moves nothing to disk. The entry is not yet in any set. */
    public void insert(FoundEntry entry, long expiresAtMillis) {
        long id = entry.entryId();
        if (entry.stored() == null) {
            insert(id, entry.typeId(), entry.fields(), expiresAtMillis);
            return;
        }
        table.insert(id, entry.typeId(), entry.fields(), expiresAtMillis);
        typeOf(id).statistics().addBytes(entry.length());
        deadlines.schedule(id, expiresAtMillis);
        largeValues.onHeadInserted(id, typeOf(id), entry.fields(), entry.length());
    }

    /** Charges the given entries to a party's quota, skipping those that no longer exist. */
    public void chargeTo(long party, long[] ids) {
        for (long id : ids) {
            table.chargeTo(party, id);
        }
    }

    public void renew(long id, long expiresAtMillis) {
        long before = table.expiresAtMillis(id);
        table.setExpiry(id, expiresAtMillis);
        if (expiresAtMillis < before) {
            deadlines.schedule(id, expiresAtMillis);
        }
    }

    /** Shortens the leases and delays of the user's entries, so that none of them ends before {@code nowMillis}. */
    public void age(long millis, long nowMillis) {
        throttles.age(millis);
        table.forEachId(id -> {
            if (typeOf(id).isJobEntry()) {
                return;
            }
            long expiry = table.expiresAtMillis(id);
            if (expiry != SpaceTime.NEVER) {
                renew(id, Math.max(nowMillis, expiry - millis));
            }
            AttemptTable.Row row = attempts.get(id);
            if (row.isDelayed()) {
                long due = Math.max(nowMillis, row.dueMillis() - millis);
                attempts.put(id, new AttemptTable.Row(row.failedAttempts(), row.reason(), due));
            }
        });
    }

    /** Returns how many of the user's entries expire by the given time. */
    public int leasesEndingBy(long millis) {
        int[] count = {0};
        if (deadlines.next() <= millis) {
            table.forEachId(id -> count[0] +=
                    table.expiresAtMillis(id) <= millis && !typeOf(id).isJobEntry() ? 1 : 0);
        }
        return count[0];
    }

    /** Lets the time of a pause pass for delays and rate limits, and that of a step of the wall clock for times of day. */
    public void setClock(ClockState clock, long nowMillis) {
        long pausedBefore = attempts.clock().pausedMillis();
        if (clock.pausedMillis() >= pausedBefore) {
            throttles.age(clock.pausedMillis() - pausedBefore);
            attempts.setClock(clock, nowMillis);
        }
    }

    /** Makes the entries of a class name and its subclasses that wait for a retry due at the given time. */
    public void endRetryDelays(String className, long nowMillis) {
        for (long id : attempts.retrying().toLongArray()) {
            if (typeOf(id).type().isOrExtends(className)) {
                makeDue(id, nowMillis);
            }
        }
    }

    /** Makes a delayed entry due at the given time. It keeps its attempts. */
    public void makeDue(long id, long nowMillis) {
        AttemptTable.Row row = attempts.get(id);
        attempts.put(id, new AttemptTable.Row(row.failedAttempts(), row.reason(), nowMillis));
    }

    /** Removes an entry permanently, whichever set it is in. */
    public void remove(long id) {
        removeFromSet(id);
        locks.remove(id);
        attempts.remove(id);
        groups.forget(id);
        turns.onRemoved(id);
        typeOf(id).statistics().addBytes(-table.length(id));
        largeValues.onRemoved(id, typeOf(id));
        table.remove(id);
    }

    /** Removes an entry from its set, if it is in one. */
    public void removeFromSet(long id) {
        byte mark = table.entrySet(id);
        if (mark != EntryTable.NO_SET) {
            sets.get(mark - 1).remove(id);
        }
    }

    public TypeNode typeOf(long id) {
        TypeNode type = types.node(table.typeId(id));
        if (type == null) {
            throw new IllegalStateException("internal error: the type of a stored entry is not defined in the space");
        }
        return type;
    }

    /** Returns the lock of an entry, creating it if necessary. */
    public EntryLock lock(long id) {
        return locks.computeIfAbsent(id, ignored -> new EntryLock());
    }

    public @Nullable EntryLock lockIfAny(long id) {
        return locks.get(id);
    }

    /** Discards the lock of an entry if it has no owner. */
    public void removeLockIfFree(long id) {
        EntryLock lock = locks.get(id);
        if (lock != null && lock.isFree()) {
            locks.remove(id);
        }
    }

    /** Returns the number of locked entries. */
    public int lockCount() {
        return locks.size();
    }

    /** Returns all locks by entry ID. */
    public Long2ObjectMap<EntryLock> locks() {
        return Long2ObjectMaps.unmodifiable(locks);
    }

    /** Returns the highest number assigned so far to an entry or a turn. */
    public long lastId() {
        return lastId;
    }

    public void lastId(long id) {
        lastId = id;
    }

    /** Adds an entry that is in no set to the one that its lock and its due time determine. */
    public void addToSet(long id) {
        AttemptTable.Row row = attempts.get(id);
        if (!row.isReady()) {
            (row.isDead() ? dead : delayed).add(id);
            return;
        }
        EntryLock lock = locks.get(id);
        IndexedEntrySet entrySet = lock != null && (lock.writer() != null || lock.taker() != null) ? held : visible;
        entrySet.add(id);
    }

    /** Discards the locks of entries that do not exist. Returns false if one of those locks has a writer. */
    public boolean dropOrphanedLocks() {
        boolean isWritten = locks.long2ObjectEntrySet().stream()
                .anyMatch(each -> each.getValue().writer() != null && !table.contains(each.getLongKey()));
        locks.long2ObjectEntrySet().removeIf(each -> !table.contains(each.getLongKey()));
        return !isWritten;
    }

    private boolean matches(CompiledTemplate pattern, long id) {
        TypeNode type = typeOf(id);
        return type.isWithin(pattern.type()) && !pattern.skips(type) && pattern.matches(table.fields(id));
    }

    /** Returns an entry in the form used in outcomes, which is its head if the entry is on disk. */
    public FoundEntry found(long id) {
        return table.found(id);
    }

    /**
     * Returns the additional test that a visible entry must pass to be read or taken. {@code transaction} is null for a
     * request without a transaction.
     */
    LongPredicate acceptable(boolean takes, @Nullable EntryLockOwner transaction) {
        return takes && !locks.isEmpty() ? id -> mayTake(id, transaction) : ANY;
    }

    /**
     * Returns a cursor over a template's matches, covering all versions of its class if the template asks for them. See
     * {@link TemplateCursor} for the parameters.
     */
    MatchCursor search(
            CompiledTemplate pattern, boolean byAge, long after, boolean takes, @Nullable EntryLockOwner transaction) {
        return search(visible, pattern, byAge, after, takes, transaction);
    }

    MatchCursor search(
            IndexedEntrySet set,
            CompiledTemplate pattern,
            boolean byAge,
            long after,
            boolean takes,
            @Nullable EntryLockOwner transaction) {
        if (!pattern.hasVersions()) {
            return new TemplateCursor(this, set, pattern, byAge, after, takes, transaction);
        }
        var searches = new ArrayList<TemplateCursor>();
        for (CompiledTemplate each : inVersions(pattern)) {
            searches.add(new TemplateCursor(this, set, each, byAge, after, takes, transaction));
        }
        return new MultiVersionCursor(searches);
    }

    /** Returns the IDs of the oldest matching dead entries above {@code after}, up to {@code last} and at most {@code most}. */
    public LongList findDead(CompiledTemplate pattern, long after, long last, int most) {
        return findIn(dead, pattern, after, last, most, ANY);
    }

    /** Like {@link #findDead}, for the entries that wait for a retry. If these are few, it visits no other delayed entry. */
    public LongList findRetrying(CompiledTemplate pattern, long after, long last, int most) {
        LongSet retrying = attempts.retrying();
        if (retrying.size() > FEW_RETRYING) {
            return findIn(delayed, pattern, after, last, most, retrying::contains);
        }
        List<CompiledTemplate> versions = pattern.hasVersions() ? inVersions(pattern) : List.of(pattern);
        return LongArrayList.toList(retrying.longStream()
                .filter(id -> id > after && id <= last && versions.stream().anyMatch(each -> matches(each, id)))
                .sorted()
                .limit(most));
    }

    /** Like {@link #findDead}, for the entries of any set that pass a test. */
    public LongList findIn(
            IndexedEntrySet set, CompiledTemplate pattern, long after, long last, int most, LongPredicate test) {
        var ids = new LongArrayList();
        MatchCursor cursor = search(set, pattern, true, after, false, null);
        for (long id; (id = cursor.current()) >= 0 && id <= last && ids.size() < most; cursor.advance()) {
            if (test.test(id)) {
                ids.add(id);
            }
        }
        return ids;
    }

    /**
     * Returns the template for its own version, followed by a translation for each other version that may have matching
     * entries.
     */
    List<CompiledTemplate> inVersions(CompiledTemplate pattern) {
        var patterns = new ArrayList<CompiledTemplate>();
        patterns.add(pattern.forOwnVersion());
        for (ClassVersions.OtherVersion version : pattern.type().otherVersions()) {
            boolean anyThere = visible.countWithin(version.type())
                            + held.countWithin(version.type())
                            + delayed.countWithin(version.type())
                            + dead.countWithin(version.type())
                    > 0;
            CompiledTemplate translated = anyThere ? pattern.translated(version, hash) : null;
            if (translated != null) {
                patterns.add(translated);
            }
        }
        return patterns;
    }

    /**
     * Returns the first matching entry that may be read or taken now, or -1 if there is none. {@code transaction} is
     * null for a request without a transaction.
     */
    public long find(CompiledTemplate pattern, boolean takes, @Nullable EntryLockOwner transaction) {
        if (pattern.hasVersions()
                || transaction != null && !transaction.written().isEmpty()) {
            return search(pattern, false, 0, takes, transaction).current();
        }
        return visible.first(pattern, acceptable(takes, transaction));
    }

    /** Returns which of the given entries is the first match of an ordered template, or -1 if none matches. */
    public long lowestOf(LongIterable ids, CompiledTemplate pattern) {
        FieldRange order = Objects.requireNonNull(pattern.range());
        long lowest = -1;
        byte[] lowestFields = {};
        for (long id : ids) {
            if (table.contains(id) && pattern.matches(typeOf(id), table.fields(id))) {
                byte[] fields = pattern.inOwnVersion(typeOf(id), table.fields(id));
                if (lowest < 0 || order.compare(pattern.type(), fields, id, order, lowestFields, lowest) < 0) {
                    lowest = id;
                    lowestFields = fields;
                }
            }
        }
        return lowest;
    }

    /**
     * Returns whether a visible entry may be taken in the given transaction, which requires that no other transaction
     * has read it.
     */
    boolean mayTake(long id, @Nullable EntryLockOwner transaction) {
        EntryLock lock = locks.get(id);
        return lock == null || lock.isReadByNoneBut(transaction);
    }

    /** Returns whether a matching entry is unavailable only because of other transactions, or until its retry. */
    public boolean isBlocked(CompiledTemplate pattern, boolean takes, @Nullable EntryLockOwner transaction) {
        if (pattern.hasVersions()) {
            return inVersions(pattern).stream().anyMatch(each -> isBlocked(each, takes, transaction));
        }
        LongPredicate byOthers = id -> {
            EntryLock lock = locks.get(id);
            return lock != null && lock.isHeldFrom(transaction);
        };
        return held.first(pattern, byOthers) >= 0 || takes && visible.first(pattern, ANY) >= 0 || isRetrying(pattern);
    }

    /** Searches the entries that wait for a retry or the delayed ones of the class, whichever are fewer. */
    private boolean isRetrying(CompiledTemplate pattern) {
        LongSet retrying = attempts.retrying();
        return retrying.size() < delayed.countWithin(pattern.type())
                ? retrying.longStream().anyMatch(id -> matches(pattern, id))
                : delayed.first(pattern, retrying::contains) >= 0;
    }

    /**
     * Returns the oldest matching entry that the transaction wrote and whose ID is greater than {@code after}, or -1 if
     * there is none.
     */
    long ownWrite(CompiledTemplate pattern, EntryLockOwner transaction, long after) {
        LongSortedSet written = transaction.written();
        IndexedEntrySet.QueryPlan plan = written.size() > FEW_OWN_WRITES ? held.plan(pattern, true) : null;
        for (LongIterator own = written.iterator(after); own.hasNext(); ) {
            long id = own.nextLong();
            if (matches(pattern, id)) {
                return id;
            } else if (plan != null) { // own writes are held, so none before the next held match can match
                long next = held.next(plan, id, null, ANY);
                if (next < 0) {
                    return -1;
                }
                own = written.iterator(next - 1);
            }
        }
        return -1;
    }
}
