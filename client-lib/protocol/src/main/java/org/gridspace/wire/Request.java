package org.gridspace.wire;

import java.io.Serializable;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Question;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.Template;
import org.gridspace.wire.Operation.Anew;
import org.gridspace.wire.Operation.Finding;
import org.gridspace.wire.Operation.Guardable;
import org.gridspace.wire.Operation.Holding;
import org.gridspace.wire.Operation.Once;
import org.gridspace.wire.Operation.Taking;
import org.gridspace.wire.Operation.Under;
import org.gridspace.wire.Operation.Waiting;

/**
 * What a client asks. Times are durations in milliseconds, {@link Long#MAX_VALUE} for ever; numbers are never negative. A
 * transaction of 0 is none, and of several templates one must match. A sequence number is chosen by the client, 1 or more, and never
 * used twice in a session: the reply carries it.
 */
public sealed interface Request permits Request.Plain, Operation, PieceRequest, AccessRequest {
    /** The request's number in its session. */
    long sequence();

    /** Calls the visitor's method for this message. */
    <R> R accept(RequestVisitor<R> visitor);

    /** From which version of the protocol on spaces know it: who wants to send it asks whether the space speaks that. */
    default int since() {
        return WireLimits.OLDEST_VERSION;
    }

    /** Whether it begins the session's lease anew, whatever comes of it: who gets the answer knows that the session lives. */
    default boolean renews() {
        return false;
    }

    /** Whether what it finds is then the client's for good. */
    default boolean takesForGood() {
        return false;
    }

    /** What is asked, guarded or not. */
    default Request asked() {
        return this;
    }

    /** About a session as a whole, about types, or a look into the space: done twice, it is as good as done once. */
    sealed interface Plain extends Request {}

    /** One of these that renews. */
    sealed interface Renewing extends Plain {
        @Override
        default boolean renews() {
            return true;
        }
    }

    /** Opens a session and attaches this connection to it. Answer: {@link Reply.SessionOpened}. */
    record OpenSession(long sequence, long idHigh, long idLow, long leaseMillis) implements Renewing {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.openSession(this);
        }
    }

    /**
     * Attaches this connection to a session that is open. Answer: {@link Reply.SessionOpened}, followed by the events after {@code
     * eventsArrived}.
     */
    record AttachSession(long sequence, long idHigh, long idLow, long eventsArrived) implements Renewing {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.attachSession(this);
        }
    }

    /** The client leaves and has everything it took. Answer: {@link Reply.Done}. */
    record CloseSession(long sequence) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.closeSession(this);
        }
    }

    /** The client leaves, and nobody has what it took and didn't acknowledge: that goes back. Answer: {@link Reply.Done}. */
    record AbandonSession(long sequence) implements Plain {
        @Override
        public int since() {
            return 2;
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.abandonSession(this);
        }
    }

    /** The client lives. Answer: {@link Reply.Done}. */
    record RenewSession(long sequence) implements Renewing {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.renewSession(this);
        }
    }

    /**
     * The client has these outcomes. Not answered.
     *
     * @param sequence 0: it needs no number
     * @param floor every request up to this number is finished for the client
     * @param above finished requests beyond the floor
     */
    record Acknowledge(long sequence, long floor, long[] above) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.acknowledge(this);
        }
    }

    /**
     * Opens a scoped session, to which nothing is attached yet: one that may touch only entries whose field of a certain name has the
     * value that it has in the entry taken under a transaction of this session. It ends with that transaction, too. Answer: {@link
     * Reply.Done}.
     *
     * @param idHigh the upper half of the scoped session's name: random bits that the client chose
     * @param leaseMillis the scoped session's lease
     * @param transaction a transaction of this session that has taken one entry
     * @param field the field's name
     * @param longestLeaseMillis to which the leases of what it writes are cut, 1 or more
     */
    record OpenScope(
            long sequence,
            long idHigh,
            long idLow,
            long leaseMillis,
            long transaction,
            String field,
            long longestLeaseMillis)
            implements Once {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.sessions().openScope(this, context);
        }
    }

    /** Makes a type known. Answer: {@link Reply.TypeDefined}. */
    record DefineType(long sequence, EntryType type) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.defineType(this);
        }
    }

    /** Asks for the type behind a number. Answer: {@link Reply.TypeIs}. */
    record DescribeType(long sequence, int typeId) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.describeType(this);
        }
    }

    /** Asks how many visible entries of each type there are. Answer: {@link Reply.Census}. */
    record TakeCensus(long sequence) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.takeCensus(this);
        }
    }

    /** Says what the client calls itself, for people who look into the space. Answer: {@link Reply.Done}. */
    record Introduce(long sequence, String name) implements Plain {
        @Override
        public int since() {
            return 2;
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.introduce(this);
        }
    }

    /** Looks into the space, and changes nothing. Answer: {@link Reply.Told}. */
    record Ask(long sequence, Question question) implements Plain {
        @Override
        public int since() {
            return 2;
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.ask(this);
        }
    }

    /**
     * Ends what another client has begun, as if its time were up: a request that waits, by its number in {@link org.gridspace.insight.Answer.Wait}, or a
     * transaction. Answer: {@link Reply.Done}.
     */
    record CutShort(long sequence, boolean waits, long number) implements Plain {
        @Override
        public int since() {
            return 2;
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.cutShort(this);
        }
    }

    /** Writes an entry, {@code transaction} 0 for none. Answer: {@link Reply.Written}. */
    record Write(long sequence, long transaction, NewEntry entry) implements Once, Under, Guardable {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.entries().write(this, context);
        }
    }

    /**
     * Reads or takes. Answer, maybe much later: {@link Reply.Found}, {@link Reply.NothingFound} or {@link Reply.Withdrawn}.
     *
     * @param kind what is wanted
     * @param template what must match
     * @param holdMillis 0, or: take under a new transaction with a lease this long
     */
    record Match(
            long sequence, MatchKind kind, long transaction, Template template, long timeoutMillis, long holdMillis)
            implements Finding, Waiting, Taking, Under, Guardable {
        @Override
        public Match after(long waitedMillis) {
            return new Match(sequence, kind, transaction, template, left(waitedMillis), holdMillis);
        }

        @Override
        public boolean takesForGood() {
            return kind.takes() && holdMillis == 0;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.entries().match(this, context);
        }
    }

    /** Withdraws a match that waits. Answer: {@link Reply.Done}, also when the match had already ended. */
    record Withdraw(long sequence, long matchSequence) implements Anew {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.sessions().withdraw(this, context);
        }
    }

    /** Renews a lease, from now. Answer: {@link Reply.Granted}. */
    record RenewLease(long sequence, LeaseKind kind, long id, long leaseMillis) implements Anew, Guardable {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.leases().renewLease(this, context);
        }
    }

    /** Ends a lease, and with it what it is about. Answer: {@link Reply.Done}. */
    record CancelLease(long sequence, LeaseKind kind, long id) implements Once, Guardable {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.leases().cancelLease(this, context);
        }
    }

    /**
     * Writes entries, all or none, {@code transaction} 0 for none. Answer: {@link Reply.WrittenBatch}.
     */
    record WriteBatch(long sequence, long transaction, List<NewEntry> entries) implements Once, Under, Guardable {
        public WriteBatch {
            entries = List.copyOf(entries);
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.entries().writeBatch(this, context);
        }
    }

    /**
     * Takes entries that match any of the templates, waiting for the first one. Answer, maybe much later: {@link Reply.FoundBatch} with at
     * least one, {@link Reply.NothingFound} or {@link Reply.Withdrawn}.
     *
     * @param maxEntries how many at most; a reply has no more than fit into a frame
     */
    record TakeBatch(long sequence, long transaction, List<Template> templates, long timeoutMillis, long maxEntries)
            implements Finding, Waiting, Taking, Under, Guardable {
        public TakeBatch {
            templates = List.copyOf(templates);
        }

        @Override
        public TakeBatch after(long waitedMillis) {
            return new TakeBatch(sequence, transaction, templates, left(waitedMillis), maxEntries);
        }

        @Override
        public boolean takesForGood() {
            return true;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.entries().takeBatch(this, context);
        }
    }

    /**
     * Opens a match set. Answer: {@link Reply.ContentsPage} with the first entries.
     *
     * @param transaction under which transaction, 0 for none: what is read is then locked for it
     * @param leaseMillis how long the match set stays
     * @param maxEntries how many entries it has at most
     * @param count how many the first page has at most
     */
    record OpenContents(
            long sequence, long transaction, List<Template> templates, long leaseMillis, long maxEntries, int count)
            implements Finding, Under {
        public OpenContents {
            templates = List.copyOf(templates);
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.grants().openContents(this, context);
        }
    }

    /**
     * Reads on in a match set. The same page may be asked for again. Answer: {@link Reply.ContentsPage}.
     *
     * @param contents the match set
     * @param afterEntryId the last entry that the client has of it, 0 for none
     * @param count how many entries at most
     */
    record ReadContents(long sequence, long contents, long afterEntryId, int count) implements Anew {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.grants().readContents(this, context);
        }
    }

    /**
     * Begins a transaction. Answer: {@link Reply.Begun}.
     *
     * @param transaction 0: it is this session's own, ends with it, and the space gives it a number; otherwise a random number of
     *     2^40 or more that the client has chosen: whoever knows it may use the transaction, in any session
     * @param leaseMillis how long it lasts at most unless renewed
     */
    record Begin(long sequence, long transaction, long leaseMillis) implements Once {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().begin(this, context);
        }
    }

    /** Writes the last entries of a transaction and commits it. Answer: {@link Reply.Committed}. */
    record Commit(long sequence, long transaction, List<NewEntry> lastWrites) implements Once, Guardable {
        public Commit {
            lastWrites = List.copyOf(lastWrites);
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().commit(this, context);
        }
    }

    /** Aborts a transaction. Answer: {@link Reply.Done}. */
    record Abort(long sequence, long transaction) implements Once {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().abort(this, context);
        }
    }

    /**
     * Names another manager's transaction in this space, which joins it first if it hasn't. Answer: {@link Reply.Enlisted}.
     *
     * @param transaction a random number of 2^40 or more: what it is called here, unless it has a number already
     * @param id its number with its manager
     * @param manager the manager's proxy, serialized, at most {@link WireLimits#MARSHALLED_BYTES}
     */
    record Enlist(long sequence, long transaction, long id, byte[] manager) implements Anew {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().enlist(this, context);
        }
    }

    /**
     * A stranger takes part in a transaction of this space. Answer: {@link Reply.Done}.
     *
     * @param transaction which one
     * @param crashCount what the participant says of itself; any number
     * @param participant its proxy, serialized, at most {@link WireLimits#MARSHALLED_BYTES}
     */
    record Join(long sequence, long transaction, long crashCount, byte[] participant) implements Once {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().join(this, context);
        }
    }

    /** Asks how far a transaction of this space is. Answer: {@link Reply.StateIs}. */
    record GetState(long sequence, long transaction) implements Anew {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().getState(this, context);
        }
    }

    /**
     * Commits or aborts a transaction of this space, with all who take part in it. Answer: {@link Reply.Settled}, once all of them know, at
     * the latest after that time.
     */
    record Settle(long sequence, long transaction, boolean commit, long waitMillis) implements Once, Guardable {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.transactions().settle(this, context);
        }
    }

    /**
     * Registers for events, which come as {@link Reply.Event} on the connection of this session. Answer: {@link Reply.Registered}.
     *
     * @param kind what of
     * @param leaseMillis how long the registration stays
     */
    record Register(long sequence, long transaction, EventKind kind, List<Template> templates, long leaseMillis)
            implements Once, Under {
        public Register {
            templates = List.copyOf(templates);
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.grants().register(this, context);
        }
    }

    /**
     * The space may call the listener of a registration itself, once this session has ended. Answer: {@link Reply.Done}; refused by a
     * space that was not told to do such a thing.
     *
     * @param registration a registration of this session
     * @param peer the client's address, which the space fills in: it doesn't travel
     * @param listener the listener's stub, serialized; at most {@link WireLimits#LISTENER_BYTES}
     * @param handback the {@code MarshalledObject} to hand back, serialized; empty for none
     */
    record DeliverDirectly(long sequence, long registration, String peer, byte[] listener, byte[] handback)
            implements Once {
        /** As a client says it. */
        public DeliverDirectly(long sequence, long registration, byte[] listener, byte[] handback) {
            this(sequence, registration, "", listener, handback);
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.grants().deliverDirectly(this, context);
        }
    }

    /**
     * Makes this session have the registrations of an earlier one, be that open or not, unless they end with a transaction. Their events that haven't arrived come again,
     * as this session's. Answer: {@link Reply.Inherited}.
     *
     * @param idHigh the first half of the earlier session's name
     * @param eventsArrived the earlier session's events up to this number have arrived; 0 if none have
     */
    record InheritRegistrations(long sequence, long idHigh, long idLow, long eventsArrived) implements Once {
        @Override
        public int since() {
            return 2;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.grants().inheritRegistrations(this, context);
        }
    }

    /**
     * The client has the events up to this number. Not answered.
     *
     * @param sequence 0: it needs no number
     * @param upTo a number of {@link Reply.Event#number}
     */
    record AcknowledgeEvents(long sequence, long upTo) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.acknowledgeEvents(this);
        }
    }

    /**
     * Wants a lock, for this session. Answer, maybe much later: {@link Reply.LockGranted}, {@link Reply.NothingFound} or {@link Reply.Withdrawn}.
     *
     * @param lock the lock's name, 1 to {@link RequestLimits#LOCK_NAME} characters
     */
    record AcquireLock(long sequence, String lock, long timeoutMillis) implements Once, Waiting, Holding {
        @Override
        public AcquireLock after(long waitedMillis) {
            return new AcquireLock(sequence, lock, left(waitedMillis));
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.locks().acquireLock(this, context);
        }
    }

    /** Gives a lock back. Answer: {@link Reply.Done}. */
    record ReleaseLock(long sequence, String lock, long token) implements Once {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.locks().releaseLock(this, context);
        }
    }

    /**
     * Gives a lock back, waits for a signal, and wants the lock again. When it is withdrawn it no longer waits for the signal. Answer, maybe much
     * later: {@link Reply.LockGranted} with a new token.
     *
     * @param token the token under which this session holds it
     * @param condition the condition's name, 1 to {@link RequestLimits#LOCK_NAME} characters
     * @param timeoutMillis how long to wait for the signal at most, 1 or more
     */
    record AwaitSignal(long sequence, String lock, long token, String condition, long timeoutMillis)
            implements Once, Waiting {
        @Override
        public AwaitSignal after(long waitedMillis) {
            return new AwaitSignal(sequence, lock, token, condition, Math.max(1, left(waitedMillis)));
        }

        @Override
        public boolean outlivesWithdrawal() {
            return true;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.locks().awaitSignal(this, context);
        }
    }

    /** Lets one or all who wait for a condition want the lock again, which this session holds. Answer: {@link Reply.Done}. */
    record Signal(long sequence, String lock, long token, String condition, boolean all) implements Once {
        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.locks().signal(this, context);
        }
    }

    /** A lock, and the token under which it must be held. */
    record Guard(String lock, long token) implements Serializable {}

    /**
     * A request that is to be done only while locks are held under certain tokens, by whatever session. What it leaves open ends with the first of
     * these holds. Answer: that of the request.
     *
     * @param guards 1 to {@link RequestLimits#GUARDS}
     * @param request one that is {@link Guardable}
     */
    record Guarded(List<Guard> guards, Request request) implements Anew {
        public Guarded {
            guards = List.copyOf(guards);
        }

        @Override
        public long sequence() {
            return request.sequence();
        }

        @Override
        public int since() {
            return request.since();
        }

        @Override
        public Request asked() {
            return request;
        }

        @Override
        public <C, R> R accept(Families<C, R> families, C context) {
            return families.guards().guarded(this, context);
        }
    }
}
