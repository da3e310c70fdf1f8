package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.Refusal;

/**
 * A command that tells the engine about a remote transaction manager or participant. It carries either a message from
 * that service or the result of a call to it. It belongs to no session.
 */
public sealed interface TwoPhaseCommitCommand extends ServiceCommand {
    /** Calls the visitor's method for this command. */
    <R> R accept(Visitor<R> visitor);

    /** A visitor for the two-phase commit commands. */
    interface Visitor<R> {
        /** See {@link ManagerIs}. */
        R managerIs(ManagerIs command);

        /** See {@link EnlistFailed}. */
        R enlistFailed(EnlistFailed command);

        /** See {@link Joined}. */
        R joined(Joined command);

        /** See {@link Answered}. */
        R answered(Answered command);

        /** See {@link PrepareForeign}. */
        R prepareForeign(PrepareForeign command);

        /** See {@link EndForeign}. */
        R endForeign(EndForeign command);

        /** See {@link MemberIs}. */
        R memberIs(MemberIs command);

        /** See {@link MemberRefused}. */
        R memberRefused(MemberRefused command);

        /** See {@link Voted}. */
        R voted(Voted command);

        /** See {@link Told}. */
        R told(Told command);
    }

    @Override
    default <R> R accept(ServiceCommand.Visitor<R> visitor) {
        return visitor.outside(this);
    }

    /** The state that an external manager reports for its transaction. */
    enum ManagerReply {
        /** The transaction is not decided yet. */
        OPEN,
        /** The transaction is committed. */
        COMMITTED,
        /** The transaction is aborted or unknown to the manager. */
        ABORTED,
        /** The manager could not be reached. */
        NOTHING
    }

    /** A participant's vote in a two-phase commit. */
    enum Vote {
        /** The participant can commit and waits for the decision. */
        PREPARED,
        /** The participant changed nothing and does not need the decision. */
        NOT_CHANGED,
        /** The participant cannot commit. */
        ABORTED,
        /** The participant has already committed. */
        COMMITTED
    }

    /**
     * Reports the name of the manager of a transaction that the space is about to join. The outcome is
     * {@link CommandOutcome.Done}.
     */
    record ManagerIs(long transaction, String name) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.managerIs(this);
        }
    }

    /** Reports that the space cannot join the transaction. The outcome is {@link CommandOutcome.Done}. */
    record EnlistFailed(long transaction, Refusal reason, String detail) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.enlistFailed(this);
        }
    }

    /** Reports that the space has joined the transaction. The outcome is {@link CommandOutcome.Done}. */
    record Joined(long transaction) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.joined(this);
        }
    }

    /** Reports the result of polling an external transaction's manager. The outcome is {@link CommandOutcome.Done}. */
    record Answered(long transaction, ManagerReply reply) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.answered(this);
        }
    }

    /**
     * An external manager's request to prepare its transaction, and to commit it immediately if {@code commit} is true.
     * The outcome is {@link CommandOutcome.Promised}, or a refusal with {@link Refusal#UNKNOWN_TRANSACTION}.
     */
    record PrepareForeign(String manager, long id, boolean commit) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.prepareForeign(this);
        }
    }

    /** An external manager's decision to commit or abort its transaction. The outcome is {@link CommandOutcome.Done}. */
    record EndForeign(String manager, long id, boolean commit) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.endForeign(this);
        }
    }

    /** Reports the name of a participant in a shared transaction. The outcome is {@link CommandOutcome.Done}. */
    record MemberIs(long transaction, int member, String name) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.memberIs(this);
        }
    }

    /** Reports that a participant was rejected. The outcome is {@link CommandOutcome.Done}. */
    record MemberRefused(long transaction, int member, String detail) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.memberRefused(this);
        }
    }

    /** Reports a participant's vote. The outcome is {@link CommandOutcome.Done}. */
    record Voted(long transaction, int member, Vote vote) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.voted(this);
        }
    }

    /**
     * Reports that a participant has received the decision, or can never receive it. The outcome is
     * {@link CommandOutcome.Done}.
     */
    record Told(long transaction, int member) implements TwoPhaseCommitCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.told(this);
        }
    }
}
