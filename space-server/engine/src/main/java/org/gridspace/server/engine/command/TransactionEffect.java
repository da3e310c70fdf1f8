package org.gridspace.server.engine.command;

/**
 * A call to a remote transaction manager or participant, which the engine requests because it cannot make remote calls
 * itself. The result comes back as a command that names the same transaction. Until the result arrives, the engine
 * stores this object and emits it again on each call of {@code SpaceEngine.reemitEffects}. Making the remote call twice
 * is harmless.
 *
 * <p>The byte arrays are untrusted serialized objects that a client sent. They must not be modified.
 */
public sealed interface TransactionEffect {
    /** Returns the transaction's ID in this space. */
    long transaction();

    /**
     * Identifies a transaction manager. The result is {@link TwoPhaseCommitCommand.ManagerIs} or
     * {@link TwoPhaseCommitCommand.EnlistFailed}.
     */
    record Identify(long transaction, byte[] manager) implements TransactionEffect {}

    /**
     * Joins an external manager's transaction. The result is {@link TwoPhaseCommitCommand.Joined} or
     * {@link TwoPhaseCommitCommand.EnlistFailed}.
     *
     * @param transaction the transaction's ID in this space
     * @param name the manager's name
     * @param manager the serialized manager proxy
     * @param id the transaction's ID at the manager
     * @param crashCount the crash count to report to the manager
     */
    record Join(long transaction, String name, byte[] manager, long id, long crashCount) implements TransactionEffect {}

    /** Asks a manager for the state of its transaction. The result is {@link TwoPhaseCommitCommand.Answered}. */
    record Ask(long transaction, byte[] manager, long id) implements TransactionEffect {}

    /**
     * Identifies a participant. The result is {@link TwoPhaseCommitCommand.MemberIs} or {@link TwoPhaseCommitCommand.MemberRefused}.
     */
    record Examine(long transaction, int member, byte[] participant) implements TransactionEffect {}

    /** Asks a participant whether it can commit. The result is {@link TwoPhaseCommitCommand.Voted}. */
    record Prepare(long transaction, int member, byte[] participant) implements TransactionEffect {}

    /**
     * Sends the commit or abort decision to a participant, retrying until it arrives. The result is
     * {@link TwoPhaseCommitCommand.Told}.
     */
    record Tell(long transaction, int member, byte[] participant, boolean commit) implements TransactionEffect {}
}
