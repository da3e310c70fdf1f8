package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2LongSortedMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectSortedMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongLists;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * The state of one client in a space, which outlives the client's connections. It includes the client's blocked
 * requests, transactions and locks, and the stored outcome (receipt) of each state-changing request until the client
 * acknowledges that outcome.
 */
public final class SessionState {
    private static final long[] NOT_RESTORABLE = {};
    private static final long[] NONE = {};

    private final long number;
    private final SessionId id;
    private final long leaseMillis;
    private final EngineLimits limits;
    private long expiresAtMillis;
    private boolean attached = true;
    private long attachment = 1;
    private Long2ObjectRBTreeMap<Receipt> receipts = new Long2ObjectRBTreeMap<>();
    private boolean receiptsShared; // true while a snapshot refers to the receipts
    private final SequenceRanges finished = new SequenceRanges(); // acknowledged requests above the floor
    private long floor;
    private long receiptBytes;
    private final Long2ObjectRBTreeMap<BlockedRequest> waits = new Long2ObjectRBTreeMap<>();
    private final TreeMap<Long, Transaction> transactions = new TreeMap<>();
    private final Long2ObjectRBTreeMap<BlockedLockRequest> lockWaits = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockOwnership> holds = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockOwnership> monitors = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockOwnership> recalls = new Long2ObjectRBTreeMap<>();
    private final LongOpenHashSet undecided = new LongOpenHashSet();
    private final EventQueue events;
    private final UnconfirmedTakes unconfirmed = new UnconfirmedTakes(this);
    private @Nullable SessionScope scope;
    private int scopes;

    /**
     * A stored outcome. For a take without a transaction, {@code restoreUntilMillis} holds the expiry time of each
     * entry; if the session ends before that time, the entry is returned to the space.
     */
    public record Receipt(CommandOutcome.Retained outcome, long[] restoreUntilMillis, long bytes) {}

    /**
     * The state of a session at the time of a snapshot. The referenced objects are never modified.
     *
     * @param finished the ranges of acknowledged requests above the floor, as a map from first to last sequence number
     * @param undecided the sequence numbers of pending transaction requests, in no particular order
     * @param lastEvent the number of the session's last event
     */
    public record Frozen(
            long number,
            SessionId id,
            long leaseMillis,
            long expiresAtMillis,
            boolean attached,
            long attachment,
            long floor,
            Long2LongSortedMap finished,
            long[] undecided,
            Long2ObjectSortedMap<Receipt> receipts,
            long lastEvent,
            Iterable<Completions.Event> events) {}

    /** An entry that a session took without acknowledging the reply. */
    public record Unacknowledged(FoundEntry entry, long expiresAtMillis) {}

    public SessionState(long number, SessionId id, long leaseMillis, EngineLimits limits) {
        this.number = number;
        this.id = id;
        this.leaseMillis = leaseMillis;
        this.limits = limits;
        this.events = new EventQueue(limits);
    }

    public long number() {
        return number;
    }

    /** Returns the identifier of one of this session's requests. */
    public Command.Origin originOf(Request request) {
        return new Command.Origin(number, request.sequence());
    }

    public SessionId id() {
        return id;
    }

    public long leaseMillis() {
        return leaseMillis;
    }

    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    public void renew(long nowMillis) {
        expiresAtMillis = SpaceTime.after(nowMillis, leaseMillis);
    }

    /** Returns the scope that restricts this session, or null if none has been {@linkplain #setScope set}. */
    public @Nullable SessionScope scope() {
        return scope;
    }

    /** Makes this a scoped session. Must be called before any client attaches to it. */
    public void setScope(SessionScope to) {
        scope = to;
    }

    /** Returns the number of scoped sessions that this session has opened and that have not ended. */
    public int scopes() {
        return scopes;
    }

    public void countScopes(int change) {
        scopes += change;
    }

    public boolean isAttached() {
        return attached;
    }

    /** Starts a new attachment: from now on, a client connection acts for this session. */
    public void attach() {
        attached = true;
        attachment++;
    }

    /** Records that no connection acts for this session any longer. */
    public void detach() {
        attached = false;
    }

    /** Returns the number of the latest attachment. Opening the session counts as attachment 1. */
    public long attachment() {
        return attachment;
    }

    /** Returns whether the session is attached and {@code which} is its current attachment. */
    boolean isAttachedAs(long which) {
        return isAttached() && attachment == which;
    }

    /**
     * Returns the number of the client's first attachment. This is 2 for a scoped session, because no client is
     * attached when it is opened.
     */
    public long firstAttachment() {
        return scope == null ? 1 : 2;
    }

    /** Returns whether the session has reached its limit on receipts and pending requests. */
    public boolean isFull() {
        return receipts.size() + waits.size() + lockWaits.size() + undecided.size() >= limits.receiptsASession()
                || receiptBytes >= limits.receiptBytesASession();
    }

    /** Returns whether the client has acknowledged the request with this sequence number. */
    public boolean isFinished(long sequence) {
        return sequence <= floor || finished.contains(sequence);
    }

    /** Returns the stored outcome of a request, or null if there is none. */
    public @Nullable CommandOutcome receipt(long sequence) {
        Receipt receipt = receipts.isEmpty() || sequence > receipts.lastLongKey() ? null : receipts.get(sequence);
        return receipt == null ? null : receipt.outcome();
    }

    public void storeReceipt(long sequence, CommandOutcome.Retained outcome) {
        put(sequence, outcome, NOT_RESTORABLE);
    }

    /**
     * Stores the receipt of a take without a transaction. If the session ends before the take is acknowledged, the
     * entry is returned to the space.
     */
    public void storeTakeReceipt(long sequence, CommandOutcome.Found found, long expiresAt) {
        put(sequence, found, new long[] {expiresAt});
    }

    /**
     * Stores the receipt of a batch take without a transaction. If the session ends before the take is acknowledged,
     * the entries are returned to the space.
     */
    public void storeTakeReceipt(long sequence, CommandOutcome.FoundBatch found, long[] expiries) {
        put(sequence, found, expiries);
    }

    /**
     * Records that the client has acknowledged all requests up to {@code newFloor} and those in {@code above}. Returns
     * the IDs of the held entries whose takes are now final.
     */
    public LongList acknowledge(long newFloor, long[] above) {
        LongList confirmed = unconfirmed.isEmpty() ? LongLists.EMPTY_LIST : new LongArrayList();
        floor = Math.max(floor, newFloor);
        while (!receipts.isEmpty() && receipts.firstLongKey() <= floor) {
            drop(receipts.firstLongKey(), confirmed);
        }
        finished.removeUpTo(floor);
        for (long sequence : above) {
            if (sequence > floor && finished.count() < limits.receiptsASession()) {
                drop(sequence, confirmed);
                finished.add(sequence);
            }
        }
        return confirmed;
    }

    /** Returns the unacknowledged takes whose entries the space currently holds for this session. */
    public UnconfirmedTakes unconfirmed() {
        return unconfirmed;
    }

    /** Records that a held entry has been removed from the space, so that it is not returned when the session ends. */
    public void forgetTaken(long entry) {
        copyReceiptsIfShared();
        for (Long2ObjectMap.Entry<Receipt> each : receipts.long2ObjectEntrySet()) {
            Receipt receipt = each.getValue();
            for (int i = 0; i < receipt.restoreUntilMillis.length; i++) {
                if (receipt.restoreUntilMillis[i] != 0
                        && entriesOf(receipt.outcome).get(i).entryId() == entry) {
                    long[] until = receipt.restoreUntilMillis.clone();
                    until[i] = 0;
                    each.setValue(new Receipt(receipt.outcome, until, receipt.bytes));
                    return;
                }
            }
        }
    }

    /** Returns those of the given entries that a take can still restore, and forgets that it can. */
    public List<Unacknowledged> forgetTaken(long sequence, LongSet ids) {
        var forgotten = new ArrayList<Unacknowledged>();
        Receipt receipt = receipts.get(sequence);
        if (receipt != null) {
            List<FoundEntry> entries = entriesOf(receipt.outcome);
            long[] until = receipt.restoreUntilMillis.clone();
            for (int i = 0; i < until.length; i++) {
                if (until[i] != 0 && ids.contains(entries.get(i).entryId())) {
                    forgotten.add(new Unacknowledged(entries.get(i), until[i]));
                    until[i] = 0;
                }
            }
            copyReceiptsIfShared();
            receipts.put(sequence, new Receipt(receipt.outcome, until, receipt.bytes));
        }
        return forgotten;
    }

    /**
     * Takes the entries that pass a test out of the receipts. A read, take or claim that is left without an entry loses its
     * receipt, so that a retry executes it again.
     */
    public void removeFromReceipts(Predicate<FoundEntry> test) {
        for (long sequence : receipts.keySet().toLongArray()) {
            Receipt receipt = receipts.get(sequence);
            List<FoundEntry> entries = allEntriesOf(receipt.outcome);
            if (entries.stream().anyMatch(test)) {
                copyReceiptsIfShared();
                receiptBytes -= receipts.remove(sequence).bytes;
                long[] until = IntStream.range(0, receipt.restoreUntilMillis.length)
                        .filter(i -> !test.test(entries.get(i)))
                        .mapToLong(i -> receipt.restoreUntilMillis[i])
                        .toArray();
                CommandOutcome.Retained rest = without(receipt.outcome, test);
                if (rest != null) {
                    put(sequence, rest, until);
                }
            }
        }
    }

    private static CommandOutcome.@Nullable Retained without(
            CommandOutcome.Retained outcome, Predicate<FoundEntry> test) {
        List<FoundEntry> rest =
                allEntriesOf(outcome).stream().filter(test.negate()).toList();
        if (outcome instanceof CommandOutcome.ContentsPage page) {
            return new CommandOutcome.ContentsPage(page.contents(), page.expiresAtMillis(), page.last(), rest);
        } else if (rest.isEmpty()) {
            return null;
        }
        return outcome instanceof CommandOutcome.Attempted claimed
                ? new CommandOutcome.Attempted(claimed.entries().stream()
                        .filter(each -> !test.test(each.entry()))
                        .toList())
                : new CommandOutcome.FoundBatch(rest);
    }

    /** Returns the taken entries that the client has not acknowledged, oldest entry first. */
    public List<Unacknowledged> unacknowledgedTakes() {
        var open = new ArrayList<Unacknowledged>();
        for (Receipt receipt : receipts.values()) {
            long[] until = receipt.restoreUntilMillis();
            if (until.length > 0) {
                List<FoundEntry> entries = entriesOf(receipt.outcome());
                for (int i = 0; i < until.length; i++) {
                    open.add(new Unacknowledged(entries.get(i), until[i]));
                }
            }
        }
        open.sort(Comparator.comparingLong(take -> take.entry().entryId()));
        return open;
    }

    /** Returns the events that have not been delivered or acknowledged yet. */
    public EventQueue events() {
        return events;
    }

    /**
     * Returns whether the request with this sequence number is blocked or waits for the result of a transaction
     * operation.
     */
    public boolean waitsFor(long sequence) {
        boolean blocked = !waits.isEmpty() && sequence <= waits.lastLongKey() && waits.containsKey(sequence);
        return blocked || lockWaits.containsKey(sequence) || undecided.contains(sequence);
    }

    /** Returns the blocked reads and takes, by sequence number. */
    public Long2ObjectRBTreeMap<BlockedRequest> waits() {
        return waits;
    }

    /** Returns the requests that wait for a lock or a condition, by sequence number. */
    public Long2ObjectRBTreeMap<BlockedLockRequest> lockWaits() {
        return lockWaits;
    }

    /** Returns the lock ownerships of this session, by fencing token. */
    public Long2ObjectRBTreeMap<LockOwnership> holds() {
        return holds;
    }

    /** Returns the heap monitors that this session owns, by fencing token. */
    public Long2ObjectRBTreeMap<LockOwnership> monitors() {
        return monitors;
    }

    /** Returns the heap monitors that this session owns and that other requests wait for, by fencing token. */
    public Long2ObjectRBTreeMap<LockOwnership> recalls() {
        return recalls;
    }

    /** Returns the transactions of this session, by ID. */
    public TreeMap<Long, Transaction> transactions() {
        return transactions;
    }

    /** Returns the sequence numbers of the transaction requests whose outcome is not known yet. */
    public LongOpenHashSet undecided() {
        return undecided;
    }

    /** Returns a copy of the stored outcomes, by sequence number. */
    public Long2ObjectSortedMap<CommandOutcome.Retained> receipts() {
        var outcomes = new Long2ObjectRBTreeMap<CommandOutcome.Retained>();
        receipts.forEach((sequence, receipt) -> outcomes.put((long) sequence, receipt.outcome()));
        return outcomes;
    }

    public long receiptBytes() {
        return receiptBytes;
    }

    /** Captures the current state for a snapshot. */
    public Frozen freeze() {
        receiptsShared = true;
        return new Frozen(
                number,
                id,
                leaseMillis,
                expiresAtMillis,
                attached,
                attachment,
                floor,
                finished.freeze(),
                undecided.isEmpty() ? NONE : undecided.toLongArray(),
                receipts,
                events.lastNumber(),
                events.freeze());
    }

    /** Restores a newly created session from a snapshot. Receipts and events are restored separately afterwards. */
    public void restore(Frozen was) {
        expiresAtMillis = was.expiresAtMillis();
        attached = was.attached();
        attachment = was.attachment();
        floor = was.floor();
        was.finished().forEach(finished::addRange);
        for (long sequence : was.undecided()) {
            undecided.add(sequence);
        }
        events.lastNumber(was.lastEvent());
    }

    /**
     * Restores a receipt. Returns false if the number of expiry times does not match the number of entries in the
     * outcome.
     */
    public boolean restore(long sequence, CommandOutcome.Retained outcome, long[] restoreUntil) {
        boolean fits = restoreUntil.length == 0
                || restoreUntil.length == entriesOf(outcome).size();
        if (fits) {
            put(sequence, outcome, restoreUntil);
        }
        return fits;
    }

    private void put(long sequence, CommandOutcome.Retained outcome, long[] restoreUntil) {
        copyReceiptsIfShared();
        long bytes = outcome.bytes();
        receipts.put(sequence, new Receipt(outcome, restoreUntil, bytes));
        receiptBytes += bytes;
    }

    /**
     * Discards all receipts. Called when the session has ended, because its registrations may keep this object
     * reachable.
     */
    public void forgetReceipts() {
        receipts = new Long2ObjectRBTreeMap<>();
        receiptsShared = false;
        receiptBytes = 0;
    }

    private void copyReceiptsIfShared() {
        if (receiptsShared) {
            receipts = receipts.clone();
            receiptsShared = false;
        }
    }

    private void drop(long sequence, LongList confirmed) {
        copyReceiptsIfShared();
        Receipt receipt = receipts.remove(sequence);
        if (receipt == null) {
            return;
        }
        receiptBytes -= receipt.bytes();
        if (!unconfirmed.isEmpty() && receipt.restoreUntilMillis.length > 0) {
            for (FoundEntry entry : entriesOf(receipt.outcome)) {
                if (unconfirmed.release(entry.entryId())) {
                    confirmed.add(entry.entryId());
                }
            }
        }
    }

    /** Returns the entries that an outcome contains, also claimed ones. */
    public static List<FoundEntry> allEntriesOf(CommandOutcome outcome) {
        return outcome instanceof CommandOutcome.Attempted claimed
                ? claimed.entries().stream().map(AttemptedEntry::entry).toList()
                : entriesOf(outcome);
    }

    /** Returns the entries that an outcome contains, except for claimed ones. */
    public static List<FoundEntry> entriesOf(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Found found) {
            return List.of(found.entry());
        } else if (outcome instanceof CommandOutcome.FoundBatch batch) {
            return batch.entries();
        }
        return outcome instanceof CommandOutcome.ContentsPage page ? page.entries() : List.of();
    }
}
