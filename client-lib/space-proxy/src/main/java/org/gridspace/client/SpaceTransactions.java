package org.gridspace.client;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.rmi.RemoteException;
import java.util.UUID;
import net.jini.core.lease.Lease;
import net.jini.core.lease.LeaseDeniedException;
import net.jini.core.transaction.CannotAbortException;
import net.jini.core.transaction.CannotCommitException;
import net.jini.core.transaction.CannotJoinException;
import net.jini.core.transaction.TimeoutExpiredException;
import net.jini.core.transaction.TransactionException;
import net.jini.core.transaction.UnknownTransactionException;
import net.jini.core.transaction.server.CrashCountException;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.core.transaction.server.TransactionParticipant;
import net.jini.id.ReferentUuid;
import net.jini.id.ReferentUuids;
import net.jini.id.Uuid;
import net.jini.id.UuidFactory;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * The proxy of the transaction manager that is built into a space. The space takes part in this manager's transactions
 * at no extra cost, and other participants can also join. Nested transactions are not supported. Two proxies are equal
 * if they belong to the same space. A serialized proxy carries only the space's address. Thread-safe.
 *
 * <p>This class follows the Jini Transaction Specification, TX.2, with these additions:
 *
 * <ul>
 *   <li>{@link #create} does not wait for the space. If the space refuses the transaction because too many transactions
 *       are open, the transaction is reported as unknown when it is first used.
 *   <li>A transaction's id is a random number. Anyone who knows it can use, commit and abort the transaction.
 *   <li>{@code Lease.ANY} means five minutes, and {@code Lease.FOREVER} is granted.
 *   <li>{@link #commit(long)} and {@link #abort(long)} wait up to five seconds for participants to be notified of the
 *       decision, and then return.
 * </ul>
 */
@Internal
public final class SpaceTransactions implements TransactionManager, ReferentUuid, Serializable {
    private static final long serialVersionUID = 1L;

    /** The smallest valid transaction id. */
    static final long FIRST_NUMBER = 1L << 40;

    /** The lease duration of a transaction that is created with {@link Lease#ANY}, in milliseconds. */
    public static final long DEFAULT_LEASE_MILLIS = 5 * 60 * 1000L;

    private static final long PARTICIPANT_TIMEOUT_MILLIS = 5_000;
    /** XOR mask that derives the manager's id from the space's id, leaving the UUID's version and variant unchanged. */
    private static final long MANAGER_ID_MASK = 0x0072_616e_7361_6374L;

    private final SpaceAddress address;

    /** Null stands for the default of the process, as in a deserialized copy. */
    private final transient @Nullable Identity identity;

    /** Creates a proxy for the manager of the space at the given address. It connects on first use. */
    public SpaceTransactions(SpaceAddress address) {
        this.address = address;
        this.identity = null;
    }

    /** Creates a manager that connects with the given identity. A serialized copy does not keep the identity. */
    public SpaceTransactions(SpaceAddress address, Identity identity) {
        this.address = address;
        this.identity = identity;
    }

    /** Returns the identity and network address of the space. */
    public SpaceAddress address() {
        return address;
    }

    /** Returns the identity of the manager, which differs from that of the space. */
    @Override
    public Uuid getReferentUuid() {
        UUID id = managerId();
        return UuidFactory.create(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Returns the identity of the manager as the {@link UUID} under which it is registered with trackers. */
    public UUID managerId() {
        return new UUID(
                address.spaceId().getMostSignificantBits(),
                address.spaceId().getLeastSignificantBits() ^ MANAGER_ID_MASK);
    }

    /**
     * Begins a transaction without waiting for the space.
     *
     * @param lease the lease duration in milliseconds
     * @throws IllegalArgumentException if the lease is negative and not {@link Lease#ANY}
     * @throws LeaseDeniedException if the lease is 0
     */
    @Override
    public Created create(long lease) throws LeaseDeniedException, RemoteException {
        long duration = lease == Lease.ANY ? DEFAULT_LEASE_MILLIS : JiniDurations.lease(lease);
        if (duration == 0) {
            throw new LeaseDeniedException("the lease duration of a transaction must not be 0 ms");
        }
        SpaceClient client = client();
        long expiration = JiniDurations.expiration(System.currentTimeMillis(), duration);
        long number = client.transactions().begin(duration);
        return new Created(number, new SpaceLease(client, LeaseKind.TRANSACTION, number, expiration));
    }

    @Override
    public void join(long id, TransactionParticipant participant, long crashCount)
            throws UnknownTransactionException, CannotJoinException, CrashCountException, RemoteException {
        try {
            BlockingCalls.awaitTransaction(client().transactions().join(requireValidId(id), participant, crashCount));
        } catch (UnknownTransactionException | CannotJoinException | CrashCountException e) {
            throw e;
        } catch (TransactionException e) {
            throw unexpected(e);
        }
    }

    @Override
    public int getState(long id) throws UnknownTransactionException, RemoteException {
        try {
            TransactionState state = BlockingCalls.awaitTransaction(
                            client().transactions().state(requireValidId(id)))
                    .state();
            return switch (state) {
                case ACTIVE -> ACTIVE;
                case VOTING -> VOTING;
                case COMMITTED -> COMMITTED;
                case ABORTED -> ABORTED;
            };
        } catch (UnknownTransactionException e) {
            throw e;
        } catch (TransactionException e) {
            throw unexpected(e);
        }
    }

    @Override
    public void commit(long id) throws UnknownTransactionException, CannotCommitException, RemoteException {
        Reply.Settled settled;
        do {
            settled = committed(id, PARTICIPANT_TIMEOUT_MILLIS);
        } while (settled.state() == TransactionState.VOTING);
    }

    @Override
    public void commit(long id, long waitFor)
            throws UnknownTransactionException, CannotCommitException, TimeoutExpiredException, RemoteException {
        Reply.Settled settled = committed(id, Math.max(0, waitFor));
        if (!settled.complete()) {
            boolean committed = settled.state() == TransactionState.COMMITTED;
            throw new TimeoutExpiredException(
                    committed
                            ? "the transaction is committed, but not all participants have been notified yet"
                            : "the outcome of the transaction has not been decided yet",
                    committed);
        }
    }

    @Override
    public void abort(long id) throws UnknownTransactionException, CannotAbortException, RemoteException {
        aborted(id, PARTICIPANT_TIMEOUT_MILLIS);
    }

    @Override
    public void abort(long id, long waitFor)
            throws UnknownTransactionException, CannotAbortException, TimeoutExpiredException, RemoteException {
        if (!aborted(id, Math.max(0, waitFor)).complete()) {
            throw new TimeoutExpiredException(
                    "the transaction is aborted, but not all participants have been notified yet", false);
        }
    }

    private Reply.Settled committed(long id, long waitMillis)
            throws UnknownTransactionException, CannotCommitException, RemoteException {
        MemoryOrder.release();
        try {
            Reply.Settled settled = BlockingCalls.awaitTransaction(
                    client().transactions().settle(requireValidId(id), true, waitMillis));
            if (settled.state() == TransactionState.ABORTED) {
                throw new CannotCommitException("the transaction was aborted because a participant cannot commit");
            }
            return settled;
        } catch (UnknownTransactionException | CannotCommitException e) {
            throw e;
        } catch (TransactionException e) {
            throw unexpected(e);
        }
    }

    private Reply.Settled aborted(long id, long waitMillis)
            throws UnknownTransactionException, CannotAbortException, RemoteException {
        try {
            return BlockingCalls.awaitTransaction(
                    client().transactions().settle(requireValidId(id), false, waitMillis));
        } catch (UnknownTransactionException | CannotAbortException e) {
            throw e;
        } catch (TransactionException e) {
            throw unexpected(e);
        }
    }

    private static long requireValidId(long id) throws UnknownTransactionException {
        if (id < FIRST_NUMBER) {
            throw new UnknownTransactionException("the space's transaction manager has no transaction " + id);
        }
        return id;
    }

    private static RemoteException unexpected(TransactionException problem) {
        return new RemoteException("the space sent an unexpected reply to a transaction request", problem);
    }

    /** Returns whether this is the manager of the given space. */
    boolean isOf(SpaceAddress space) {
        return address.spaceId().equals(space.spaceId());
    }

    /** Waits until the space knows the transaction, if it was just begun by a client other than {@code user}. */
    void awaitBegun(long id, SpaceClient user) {
        SpaceClient creator = SpaceClients.sharedIfAny(address, identity());
        if (creator != null && creator != user) {
            creator.transactions().awaitBegun(id);
        }
    }

    private SpaceClient client() throws RemoteException {
        return BlockingCalls.shared(address, identity());
    }

    private Identity identity() {
        return identity == null ? ProcessCredentials.identity() : identity;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return ReferentUuids.compare(this, other);
    }

    @Override
    public int hashCode() {
        return getReferentUuid().hashCode();
    }

    @Override
    public String toString() {
        return "transactions of space " + address;
    }

    /** Waits until the space knows all begun transactions, because the recipient may also receive a transaction id. */
    private void writeObject(ObjectOutputStream out) throws IOException {
        SpaceClient creator = SpaceClients.sharedIfAny(address, identity());
        if (creator != null) {
            creator.transactions().awaitAllBegun();
        }
        out.defaultWriteObject();
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        if (address == null) {
            throw new InvalidObjectException("the serialized SpaceTransactions has no address");
        }
    }
}
