package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.Refusal;

/** Something that was found out, or is said, about a transaction outside of sessions. */
public sealed interface OutsideCommand extends ServiceCommand {
    /** Calls the visitor's method for this command. */
    <R> R accept(Visitor<R> visitor);

    /** Does something with each of these commands. */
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

    /** What a foreign manager says about its transaction. */
    enum ManagerSays {
        /** It isn't decided. */
        OPEN,
        /** It is committed. */
        COMMITTED,
        /** It is aborted, or unknown. */
        ABORTED,
        /** Nothing: the manager can't be reached. */
        NOTHING
    }

    /** What a participant promises. */
    enum Vote {
        /** It can commit, and waits for the decision. */
        PREPARED,
        /** Nothing was changed there, and it needs to hear no more. */
        NOT_CHANGED,
        /** It can't commit. */
        ABORTED,
        /** It has committed already. */
        COMMITTED
    }

    /** The manager of a transaction that is to be joined has this name. Answer: {@link Outcome.Done}. */
    record ManagerIs(long transaction, String name) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.managerIs(this);
        }
    }

    /** The transaction can't be joined. Answer: {@link Outcome.Done}. */
    record EnlistFailed(long transaction, Refusal reason, String detail) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.enlistFailed(this);
        }
    }

    /** The transaction is joined. Answer: {@link Outcome.Done}. */
    record Joined(long transaction) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.joined(this);
        }
    }

    /** A foreign transaction's manager was asked. Answer: {@link Outcome.Done}. */
    record Answered(long transaction, ManagerSays says) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.answered(this);
        }
    }

    /**
     * A foreign transaction's manager asks whether it can commit, and lets it do so at once if {@code commit}. Answer: {@link
     * Outcome.Promised}, or refused with {@link Refusal#UNKNOWN_TRANSACTION}.
     */
    record PrepareForeign(String manager, long id, boolean commit) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.prepareForeign(this);
        }
    }

    /** A foreign transaction's manager has decided. Answer: {@link Outcome.Done}. */
    record EndForeign(String manager, long id, boolean commit) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.endForeign(this);
        }
    }

    /** A participant of a shared transaction has this name. Answer: {@link Outcome.Done}. */
    record MemberIs(long transaction, int member, String name) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.memberIs(this);
        }
    }

    /** A participant isn't accepted. Answer: {@link Outcome.Done}. */
    record MemberRefused(long transaction, int member, String detail) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.memberRefused(this);
        }
    }

    /** A participant has voted. Answer: {@link Outcome.Done}. */
    record Voted(long transaction, int member, Vote vote) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.voted(this);
        }
    }

    /** A participant knows the decision, or never will. Answer: {@link Outcome.Done}. */
    record Told(long transaction, int member) implements OutsideCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.told(this);
        }
    }
}
