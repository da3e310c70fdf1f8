package org.gridspace.wire;

import java.io.Serializable;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Question;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Operation.Acquiring;
import org.gridspace.wire.Operation.Deduplicated;
import org.gridspace.wire.Operation.Guardable;
import org.gridspace.wire.Operation.Rerunnable;
import org.gridspace.wire.Operation.Searching;
import org.gridspace.wire.Operation.Selecting;
import org.gridspace.wire.Operation.Taking;
import org.gridspace.wire.Operation.Transactional;
import org.gridspace.wire.Operation.Waiting;

/**
 * A message from a client to a space. Times are durations in milliseconds, with {@link Long#MAX_VALUE} for unlimited.
 * Numbers are never negative, and transaction 0 means none. If a request has several templates, an entry needs to match
 * only one of them. The client chooses each sequence number, which is at least 1, is unique within the session and is
 * repeated in the reply.
 */
public sealed interface Request permits Request.Plain, Operation, ChunkRequest, AccessRequest {
    /** Returns the sequence number of this request within its session. */
    long sequence();

    /** Calls the visitor's method for this message. */
    <R> R accept(RequestVisitor<R> visitor);

    /**
     * Returns the first protocol version with this request. A sender must check a version above
     * {@link WireLimits#OLDEST_VERSION}. Lower ones are given only for an {@link Operation}, whose format in the log depends on them.
     */
    default int since() {
        return WireLimits.FIRST_VERSION;
    }

    /** Returns whether this request always renews the session's lease, so that a reply proves the session is alive. */
    default boolean renews() {
        return false;
    }

    /** Returns whether the entries that this request finds are taken permanently rather than held. */
    default boolean takesForGood() {
        return false;
    }

    /** Returns the request inside a {@link Guarded} request, or this request itself. */
    default Request asked() {
        return this;
    }

    /** An idempotent request that manages the session, defines or describes types, or inspects the space. */
    sealed interface Plain extends Request {}

    /** An idempotent request that also renews the session's lease. */
    sealed interface Renewing extends Plain {
        @Override
        default boolean renews() {
            return true;
        }
    }

    /** Opens a session and attaches this connection to it. Reply: {@link Reply.SessionOpened}. */
    record OpenSession(long sequence, long idHigh, long idLow, long leaseMillis) implements Renewing {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.openSession(this);
        }
    }

    /**
     * Attaches this connection to an open session. Reply: {@link Reply.SessionOpened}, followed by the events after
     * {@code eventsArrived}.
     */
    record AttachSession(long sequence, long idHigh, long idLow, long eventsArrived) implements Renewing {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.attachSession(this);
        }
    }

    /** Closes the session and confirms all its takes. Reply: {@link Reply.Done}. */
    record CloseSession(long sequence) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.closeSession(this);
        }
    }

    /** Closes the session and returns its unacknowledged takes to the space. Reply: {@link Reply.Done}. */
    record AbandonSession(long sequence) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.abandonSession(this);
        }
    }

    /** Renews the session's lease. Reply: {@link Reply.Done}. */
    record RenewSession(long sequence) implements Renewing {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.renewSession(this);
        }
    }

    /**
     * Acknowledges the outcomes of all requests up to {@code floor} and of the later requests listed in {@code above}.
     * Has no reply, and {@code sequence} is 0.
     */
    record Acknowledge(long sequence, long floor, long[] above) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.acknowledge(this);
        }
    }

    /**
     * Opens a scoped session without attaching a connection. It can access only entries that have the same value in
     * {@code field} as the entry taken under {@code transaction}, and ends with that transaction at the latest. Reply:
     * {@link Reply.Done}.
     *
     * @param idHigh the upper half of the scoped session's ID, which the client chooses at random
     * @param leaseMillis the lease of the scoped session
     * @param transaction a transaction of this session that has taken one entry
     * @param longestLeaseMillis the maximum lease of entries that the scoped session writes, at least 1
     */
    record OpenScope(
            long sequence,
            long idHigh,
            long idLow,
            long leaseMillis,
            long transaction,
            String field,
            long longestLeaseMillis)
            implements Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.sessions().openScope(this, context);
        }
    }

    /** Registers an entry type with the space. Reply: {@link Reply.TypeDefined}. */
    record DefineType(long sequence, EntryType type) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.defineType(this);
        }
    }

    /** Requests the definition of the type with the given ID. Reply: {@link Reply.TypeIs}. */
    record DescribeType(long sequence, int typeId) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.describeType(this);
        }
    }

    /** Requests the number of visible entries of each type. Reply: {@link Reply.Census}. */
    record TakeCensus(long sequence) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.takeCensus(this);
        }
    }

    /** Sets the client name that inspection tools show. Reply: {@link Reply.Done}. */
    record Introduce(long sequence, String name) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.introduce(this);
        }
    }

    /** Runs a read-only inspection query. Reply: {@link Reply.Told}. */
    record Ask(long sequence, Question question) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.ask(this);
        }
    }

    /**
     * Ends another client's transaction or blocked request as if it had timed out. A blocked request is identified by
     * its number in {@link org.gridspace.insight.Answer.Wait}. Reply: {@link Reply.Done}.
     */
    record CutShort(long sequence, boolean waits, long number) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.cutShort(this);
        }
    }

    /** Writes an entry. Reply: {@link Reply.Written}. */
    record Write(long sequence, long transaction, NewEntry entry) implements Deduplicated, Transactional, Guardable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.entries().write(this, context);
        }
    }

    /**
     * Reads or takes an entry that matches a template, and may block. Reply: {@link Reply.Found},
     * {@link Reply.NothingFound} or {@link Reply.Withdrawn}.
     *
     * @param holdMillis if not 0, the entry is taken under a new transaction with a lease of this length
     */
    record Match(
            long sequence,
            MatchKind kind,
            long transaction,
            EncodedTemplate template,
            long timeoutMillis,
            long holdMillis)
            implements Searching, Selecting, Waiting, Taking, Transactional, Guardable {
        @Override
        public List<EncodedTemplate> templates() {
            return List.of(template);
        }

        @Override
        public Match after(long waitedMillis) {
            return new Match(sequence, kind, transaction, template, left(waitedMillis), holdMillis);
        }

        @Override
        public boolean takesForGood() {
            return kind.takes() && holdMillis == 0;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.entries().match(this, context);
        }
    }

    /** Withdraws a blocked request. Reply: {@link Reply.Done}, even if that request has already completed. */
    record Withdraw(long sequence, long matchSequence) implements Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.sessions().withdraw(this, context);
        }
    }

    /** Renews a lease for a duration that starts now. Reply: {@link Reply.Granted}. */
    record RenewLease(long sequence, LeaseKind kind, long id, long leaseMillis) implements Rerunnable, Guardable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.leases().renewLease(this, context);
        }
    }

    /** Cancels a lease and thereby ends the leased resource. Reply: {@link Reply.Done}. */
    record CancelLease(long sequence, LeaseKind kind, long id) implements Deduplicated, Guardable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.leases().cancelLease(this, context);
        }
    }

    /** Writes several entries atomically. Reply: {@link Reply.WrittenBatch}. */
    record WriteBatch(long sequence, long transaction, List<NewEntry> entries)
            implements Deduplicated, Transactional, Guardable {
        public WriteBatch {
            entries = List.copyOf(entries);
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.entries().writeBatch(this, context);
        }
    }

    /**
     * Takes entries that match any of the templates, blocking until there is at least one. Reply:
     * {@link Reply.FoundBatch}, {@link Reply.NothingFound} or {@link Reply.Withdrawn}.
     *
     * @param maxEntries the maximum number of entries; a reply never has more than fit into a frame
     */
    record TakeBatch(
            long sequence, long transaction, List<EncodedTemplate> templates, long timeoutMillis, long maxEntries)
            implements Searching, Selecting, Waiting, Taking, Transactional, Guardable {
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
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.entries().takeBatch(this, context);
        }
    }

    /**
     * Opens a match set. Reply: {@link Reply.ContentsPage} with the first entries.
     *
     * @param transaction the transaction under which the returned entries are read-locked; 0 for none
     * @param leaseMillis the lease of the match set
     * @param maxEntries the maximum number of entries in the match set
     * @param count the maximum number of entries on the first page
     */
    record OpenContents(
            long sequence,
            long transaction,
            List<EncodedTemplate> templates,
            long leaseMillis,
            long maxEntries,
            int count)
            implements Searching, Selecting, Transactional {
        public OpenContents {
            templates = List.copyOf(templates);
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.subscriptions().openContents(this, context);
        }
    }

    /**
     * Reads the next page of a match set. A page may be requested again. Reply: {@link Reply.ContentsPage}.
     *
     * @param contents the ID of the match set
     * @param afterEntryId the last entry that the client has received from the match set; 0 for none
     * @param count the maximum number of entries
     */
    record ReadContents(long sequence, long contents, long afterEntryId, int count) implements Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.subscriptions().readContents(this, context);
        }
    }

    /**
     * Starts a transaction. Reply: {@link Reply.Begun}.
     *
     * @param transaction 0 for a transaction that ends with this session and gets its ID from the space; otherwise a
     *     random ID of at least 2^40, chosen by the client, with which any session may use the transaction
     * @param leaseMillis the time after which the transaction expires unless it is renewed
     */
    record Begin(long sequence, long transaction, long leaseMillis) implements Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().begin(this, context);
        }
    }

    /** Writes the last entries of a transaction and commits it. Reply: {@link Reply.Committed}. */
    record Commit(long sequence, long transaction, List<NewEntry> lastWrites) implements Deduplicated, Guardable {
        public Commit {
            lastWrites = List.copyOf(lastWrites);
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().commit(this, context);
        }
    }

    /** Aborts a transaction. Reply: {@link Reply.Done}. */
    record Abort(long sequence, long transaction) implements Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().abort(this, context);
        }
    }

    /**
     * Makes the space join an external manager's transaction, if it has not yet. Reply: {@link Reply.Enlisted}.
     *
     * @param transaction a random ID of at least 2^40 for the transaction in this space, used unless it already has one
     * @param id the ID that the manager assigned to the transaction
     * @param manager the serialized proxy of the manager, at most {@link WireLimits#MARSHALLED_BYTES} bytes
     */
    record Enlist(long sequence, long transaction, long id, byte[] manager) implements Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().enlist(this, context);
        }
    }

    /**
     * Adds a remote participant to a transaction that this space manages. Reply: {@link Reply.Done}.
     *
     * @param crashCount the Jini crash count that the participant reports; any number
     * @param participant the serialized proxy of the participant, at most {@link WireLimits#MARSHALLED_BYTES} bytes
     */
    record Join(long sequence, long transaction, long crashCount, byte[] participant) implements Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().join(this, context);
        }
    }

    /** Requests the state of a transaction that this space manages. Reply: {@link Reply.StateIs}. */
    record GetState(long sequence, long transaction) implements Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().getState(this, context);
        }
    }

    /**
     * Commits or aborts a transaction that this space manages, including all its participants. Reply:
     * {@link Reply.Settled}, once all participants know the decision or {@code waitMillis} has passed.
     */
    record Settle(long sequence, long transaction, boolean commit, long waitMillis) implements Deduplicated, Guardable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.transactions().settle(this, context);
        }
    }

    /**
     * Registers for events of the given kind until the lease expires. Events arrive as {@link Reply.Event} on this
     * session's connection. Reply: {@link Reply.Registered}.
     */
    record Register(long sequence, long transaction, EventKind kind, List<EncodedTemplate> templates, long leaseMillis)
            implements Deduplicated, Selecting, Transactional {
        public Register {
            templates = List.copyOf(templates);
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.subscriptions().register(this, context);
        }
    }

    /**
     * Lets the space call a registration's listener directly after this session has ended. Reply: {@link Reply.Done}. A
     * space rejects this request unless it is configured to allow it.
     *
     * @param registration a registration of this session
     * @param peer the client's address, which is filled in by the space and not sent over the wire
     * @param listener the serialized stub of the listener, at most {@link WireLimits#LISTENER_BYTES} bytes
     * @param handback the serialized {@code MarshalledObject} to pass to the listener; empty for none
     */
    record DeliverDirectly(long sequence, long registration, String peer, byte[] listener, byte[] handback)
            implements Deduplicated {
        /** Creates the request as a client sends it, without a peer address. */
        public DeliverDirectly(long sequence, long registration, byte[] listener, byte[] handback) {
            this(sequence, registration, "", listener, handback);
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.subscriptions().deliverDirectly(this, context);
        }
    }

    /**
     * Transfers the registrations of an earlier session, open or not, to this session, except those that end with a
     * transaction. Their undelivered events are sent again to this session. Reply: {@link Reply.Inherited}.
     *
     * @param idHigh the upper half of the earlier session's ID
     * @param eventsArrived the number of the last event that the client received in the earlier session; 0 for none
     */
    record InheritRegistrations(long sequence, long idHigh, long idLow, long eventsArrived) implements Deduplicated {
        @Override
        public int since() {
            return 2;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.subscriptions().inheritRegistrations(this, context);
        }
    }

    /**
     * Acknowledges all events up to the {@link Reply.Event#number} {@code upTo}. Has no reply, and {@code sequence} is
     * 0.
     */
    record AcknowledgeEvents(long sequence, long upTo) implements Plain {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.acknowledgeEvents(this);
        }
    }

    /**
     * Acquires a lock for this session, and may block. Reply: {@link Reply.LockGranted}, {@link Reply.NothingFound} or
     * {@link Reply.Withdrawn}.
     *
     * @param lock the lock name, 1 to {@link RequestLimits#LOCK_NAME} characters
     */
    record AcquireLock(long sequence, String lock, long timeoutMillis) implements Deduplicated, Waiting, Acquiring {
        @Override
        public AcquireLock after(long waitedMillis) {
            return new AcquireLock(sequence, lock, left(waitedMillis));
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.locks().acquireLock(this, context);
        }
    }

    /** Releases a lock. Reply: {@link Reply.Done}. */
    record ReleaseLock(long sequence, String lock, long token) implements Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.locks().releaseLock(this, context);
        }
    }

    /**
     * Releases a lock, waits for a signal and reacquires the lock. Withdrawing this request ends only the wait for the
     * signal. Reply: {@link Reply.LockGranted} with a new fencing token.
     *
     * @param token the fencing token with which this session holds the lock
     * @param condition the condition name, 1 to {@link RequestLimits#LOCK_NAME} characters
     * @param timeoutMillis the maximum time to wait for the signal, at least 1
     */
    record AwaitSignal(long sequence, String lock, long token, String condition, long timeoutMillis)
            implements Deduplicated, Waiting {
        @Override
        public AwaitSignal after(long waitedMillis) {
            return new AwaitSignal(sequence, lock, token, condition, Math.max(1, left(waitedMillis)));
        }

        @Override
        public boolean outlivesWithdrawal() {
            return true;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.locks().awaitSignal(this, context);
        }
    }

    /** Wakes one or all waiters on a condition of a lock that this session holds. Reply: {@link Reply.Done}. */
    record Signal(long sequence, String lock, long token, String condition, boolean all) implements Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.locks().signal(this, context);
        }
    }

    /** A lock and the fencing token with which it must be held. */
    record Guard(String lock, long token) implements Serializable {}

    /**
     * Executes a request only while certain locks are held with the given fencing tokens, by any session. Anything that
     * the request leaves open ends as soon as one of these locks is released. The reply is that of the inner request.
     *
     * @param guards 1 to {@link RequestLimits#GUARDS} guards
     * @param request a {@link Guardable} request
     */
    record Guarded(List<Guard> guards, Request request) implements Rerunnable {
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
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.guards().guarded(this, context);
        }
    }
}
