package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2LongSortedMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectSortedMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import it.unimi.dsi.fastutil.longs.LongLists;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Outcome;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * One client's standing with the space: what it waits for, its transactions, and a receipt for each outcome with an effect
 * that it has not acknowledged.
 */
public final class Session {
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
    private boolean receiptsShared; // with an image
    private final SequenceRanges finished = new SequenceRanges(); // beyond the floor
    private long floor;
    private long receiptBytes;
    private final Long2ObjectRBTreeMap<Wait> waits = new Long2ObjectRBTreeMap<>();
    private final TreeMap<Long, Transaction> transactions = new TreeMap<>();
    private final Long2ObjectRBTreeMap<LockWait> lockWaits = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockHold> holds = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockHold> monitors = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<LockHold> recalls = new Long2ObjectRBTreeMap<>();
    private final LongOpenHashSet undecided = new LongOpenHashSet();
    private final EventQueue events;
    private final Unconfirmed unconfirmed = new Unconfirmed(this);
    private @Nullable Scope scope;
    private int scopes;

    /** An outcome, and until when each entry in it goes back into the space should the session end. */
    public record Receipt(Outcome.Kept outcome, long[] restoreUntilMillis, long bytes) {}

    /**
     * A session at one moment. Nobody changes what is in here.
     *
     * @param finished beyond the floor, the last number of each range by its first
     * @param undecided in no order
     * @param lastEvent the number of its last event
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

    /** An entry that a session took and never acknowledged. */
    public record Unacknowledged(FoundEntry entry, long expiresAtMillis) {}

    public Session(long number, SessionId id, long leaseMillis, EngineLimits limits) {
        this.number = number;
        this.id = id;
        this.leaseMillis = leaseMillis;
        this.limits = limits;
        this.events = new EventQueue(limits);
    }

    public long number() {
        return number;
    }

    /** Names a request of its own. */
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

    /** What it may touch; null for everything, as long as it isn't {@linkplain #confine confined}. */
    public @Nullable Scope scope() {
        return scope;
    }

    /** From now on, and before anybody has attached to it, it is a scoped session. */
    public void confine(Scope to) {
        scope = to;
    }

    /** How many scoped sessions it has opened that haven't ended. */
    public int scopes() {
        return scopes;
    }

    public void countScopes(int change) {
        scopes += change;
    }

    public boolean isAttached() {
        return attached;
    }

    /** A client's connection acts for it from here on. */
    public void attach() {
        attached = true;
        attachment++;
    }

    /** No connection does. */
    public void detach() {
        attached = false;
    }

    /** Which attachment the latest is, 1 for the opening. */
    public long attachment() {
        return attachment;
    }

    /** Whether the client of that attachment is still there. */
    boolean isAttachedAs(long which) {
        return isAttached() && attachment == which;
    }

    /** With which attachment its client began: a scoped session is opened for nobody yet. */
    public long firstAttachment() {
        return scope == null ? 1 : 2;
    }

    /** Whether it has as many open outcomes as it may have. */
    public boolean isFull() {
        return receipts.size() + waits.size() + lockWaits.size() + undecided.size() >= limits.receiptsASession()
                || receiptBytes >= limits.receiptBytesASession();
    }

    /** Whether the client has said that it is done with that request. */
    public boolean isFinished(long sequence) {
        return sequence <= floor || finished.contains(sequence);
    }

    /** The outcome that is kept for a request, or null. */
    public @Nullable Outcome receipt(long sequence) {
        Receipt receipt = receipts.get(sequence);
        return receipt == null ? null : receipt.outcome();
    }

    public void keep(long sequence, Outcome.Kept outcome) {
        put(sequence, outcome, NOT_RESTORABLE);
    }

    /** Keeps a take without a transaction: should the session end, the entry goes back. */
    public void keepTaken(long sequence, Outcome.Found found, long expiresAt) {
        put(sequence, found, new long[] {expiresAt});
    }

    /** Keeps a batch taken without a transaction: should the session end, its entries go back. */
    public void keepTaken(long sequence, Outcome.FoundBatch found, long[] expiries) {
        put(sequence, found, expiries);
    }

    /** Its client is done with all requests up to a number and with these; answers which entries were held and are the client's now. */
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

    /** Which of the entries below are held back. */
    public Unconfirmed unconfirmed() {
        return unconfirmed;
    }

    /** An entry that was taken and is held has left the space: it doesn't go back. */
    public void forgetTaken(long entry) {
        ownReceipts();
        for (Long2ObjectMap.Entry<Receipt> each : receipts.long2ObjectEntrySet()) {
            Receipt receipt = each.getValue();
            for (int i = 0; i < receipt.restoreUntilMillis.length; i++) {
                if (entriesOf(receipt.outcome).get(i).entryId() == entry) {
                    long[] until = receipt.restoreUntilMillis.clone();
                    until[i] = 0;
                    each.setValue(new Receipt(receipt.outcome, until, receipt.bytes));
                    return;
                }
            }
        }
    }

    /** Taken entries that nobody is known to have, by their age. */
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

    /** What it has not been told, or has not acknowledged. */
    public EventQueue events() {
        return events;
    }

    /** Whether the request with that number is blocked, or about a transaction whose outcome isn't known yet. */
    public boolean waitsFor(long sequence) {
        boolean blocked = !waits.isEmpty() && sequence <= waits.lastLongKey() && waits.containsKey(sequence);
        return blocked || lockWaits.containsKey(sequence) || undecided.contains(sequence);
    }

    /** Its blocked requests by sequence number. */
    public Long2ObjectRBTreeMap<Wait> waits() {
        return waits;
    }

    /** Its requests that wait for locks or their conditions, by sequence number. */
    public Long2ObjectRBTreeMap<LockWait> lockWaits() {
        return lockWaits;
    }

    /** Its holds of locks by token. */
    public Long2ObjectRBTreeMap<LockHold> holds() {
        return holds;
    }

    /** The monitors of heaps that it has, by token. */
    public Long2ObjectRBTreeMap<LockHold> monitors() {
        return monitors;
    }

    /** Those of them that somebody waits for. */
    public Long2ObjectRBTreeMap<LockHold> recalls() {
        return recalls;
    }

    /** Its transactions by number. */
    public TreeMap<Long, Transaction> transactions() {
        return transactions;
    }

    /** Requests about transactions whose outcome isn't known yet. */
    public LongOpenHashSet undecided() {
        return undecided;
    }

    /** The kept outcomes by sequence number. */
    public Long2ObjectSortedMap<Outcome.Kept> receipts() {
        var outcomes = new Long2ObjectRBTreeMap<Outcome.Kept>();
        receipts.forEach((sequence, receipt) -> outcomes.put((long) sequence, receipt.outcome()));
        return outcomes;
    }

    public long receiptBytes() {
        return receiptBytes;
    }

    /** The session as it is now. */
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

    /** Makes a new session what one was; its receipts and events are put in afterwards. */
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

    /** Keeps an outcome again; false if it doesn't fit to the times at which its entries go back. */
    public boolean restore(long sequence, Outcome.Kept outcome, long[] restoreUntil) {
        boolean fits = restoreUntil.length == 0
                || restoreUntil.length == entriesOf(outcome).size();
        if (fits) {
            put(sequence, outcome, restoreUntil);
        }
        return fits;
    }

    private void put(long sequence, Outcome.Kept outcome, long[] restoreUntil) {
        ownReceipts();
        long bytes = outcome.bytes();
        receipts.put(sequence, new Receipt(outcome, restoreUntil, bytes));
        receiptBytes += bytes;
    }

    /** It has ended, and if something of it goes on, it's not that. */
    public void forgetReceipts() {
        receipts = new Long2ObjectRBTreeMap<>();
        receiptsShared = false;
        receiptBytes = 0;
    }

    private void ownReceipts() {
        if (receiptsShared) {
            receipts = receipts.clone();
            receiptsShared = false;
        }
    }

    private void drop(long sequence, LongList confirmed) {
        ownReceipts();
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

    /** The entries in an outcome. */
    public static List<FoundEntry> entriesOf(Outcome outcome) {
        if (outcome instanceof Outcome.Found found) {
            return List.of(new FoundEntry(found.entryId(), found.typeId(), found.fields()));
        } else if (outcome instanceof Outcome.FoundBatch batch) {
            return batch.entries();
        }
        return outcome instanceof Outcome.ContentsPage page ? page.entries() : List.of();
    }
}
