package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.Refusal;
import org.jspecify.annotations.Nullable;

/** A command that the space service issues itself, outside any client session. */
public sealed interface ServiceCommand extends Command
        permits ServiceCommand.OpenSession,
                ServiceCommand.AttachSession,
                ServiceCommand.Adopted,
                ServiceCommand.BeginTerm,
                ServiceCommand.RaiseLevel,
                ServiceCommand.SetAccess,
                ServiceCommand.NameClient,
                ServiceCommand.SetClock,
                ServiceCommand.RemoveLost,
                ServiceCommand.ExtendIndex,
                ServiceCommand.Tick,
                TwoPhaseCommitCommand {
    @Override
    default long session() {
        return 0;
    }

    /** Calls the visitor's method for this command. */
    <R> R accept(Visitor<R> visitor);

    /** A visitor for the service commands. */
    interface Visitor<R> {
        /** See {@link OpenSession}. */
        R openSession(OpenSession command);

        /** See {@link AttachSession}. */
        R attachSession(AttachSession command);

        /** See {@link Adopted}. */
        R adopted(Adopted command);

        /** See {@link BeginTerm}. */
        R beginTerm(BeginTerm command);

        /** See {@link RaiseLevel}. */
        R raiseLevel(RaiseLevel command);

        /** See {@link SetAccess}. */
        R setAccess(SetAccess command);

        /** See {@link NameClient}. */
        R nameClient(NameClient command);

        /** See {@link SetClock}. */
        R setClock(SetClock command);

        /** See {@link RemoveLost}. */
        R removeLost(RemoveLost command);

        /** See {@link ExtendIndex}. */
        R extendIndex(ExtendIndex command);

        /** See {@link Tick}. */
        R tick(Tick command);

        /** See {@link TwoPhaseCommitCommand}. */
        R outside(TwoPhaseCommitCommand command);
    }

    /**
     * Opens a session and attaches to it, or only attaches if the session already exists. The outcome is
     * {@link CommandOutcome.SessionOpened}.
     */
    record OpenSession(SessionId id, long leaseMillis) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.openSession(this);
        }
    }

    /**
     * Replaces the text of the access rules, which the engine stores but does not interpret. Requires feature level 3.
     * The outcome is {@link CommandOutcome.Done}.
     */
    record SetAccess(String text) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.setAccess(this);
        }
    }

    /**
     * Tells the history of every replica the name of a session's client. Requires feature level 6. The outcome is
     * {@link CommandOutcome.Done}.
     */
    record NameClient(long client, String name) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.nameClient(this);
        }
    }

    /**
     * Reattaches a client to its session. The outcome is {@link CommandOutcome.SessionOpened}, or a refusal with
     * {@link Refusal#SESSION_ENDED}.
     */
    record AttachSession(SessionId id, long eventsArrived) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.attachSession(this);
        }
    }

    /**
     * Names the session that takes over a registration when the session that created it ends. The new session calls the
     * listener on behalf of the space.
     *
     * @param registration the ID of the registration
     * @param heir the session that takes over, or null if no session will call the listener
     */
    record Adopted(long registration, @Nullable SessionId heir) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.adopted(this);
        }
    }

    /**
     * Starts a new term: a leader has taken over, either from another leader or from itself after a pause. The outcome
     * is {@link CommandOutcome.Done}. The following happens before anything expires at this command's time:
     *
     * <ul>
     *   <li>All sessions are detached.
     *   <li>The lease of each session and of each active transaction of this space restarts.
     *   <li>External transactions that are not prepared are aborted.
     *   <li>The crash count that the space reports to managers increases.
     * </ul>
     *
     * @param secret random bits that are unknown to clients. The space keeps the secret of its first term and uses it
     *     to encrypt the IDs that scoped sessions see
     */
    record BeginTerm(long secret) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.beginTerm(this);
        }
    }

    /**
     * Raises the space's feature level once all replicas support the new level. The level never decreases: a lower
     * level has no effect. The outcome is {@link CommandOutcome.Done}.
     *
     * @param level a level that this release supports
     */
    record RaiseLevel(int level) implements ServiceCommand {
        /** Checks that this release supports the level. */
        public RaiseLevel {
            if (level < FeatureLevel.OLDEST || level > FeatureLevel.NEWEST) {
                throw new IllegalArgumentException("unsupported feature level " + level
                        + "; this release supports levels " + FeatureLevel.OLDEST + " to " + FeatureLevel.NEWEST);
            }
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.raiseLevel(this);
        }
    }

    /**
     * Stores how space time relates to real time. Requires feature level 8. A pause brings all due times forward, and a
     * step of the wall clock those that were given as a time of day. Leases do not change. The outcome is
     * {@link CommandOutcome.Done}.
     */
    record SetClock(ClockState state) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.setClock(this);
        }
    }

    /**
     * Removes entries whose large values no replica can read, also from receipts and events, and ends their claims. Requires
     * feature level 8. The outcome is {@link CommandOutcome.Done}.
     */
    record RemoveLost(long[] entryIds) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.removeLost(this);
        }
    }

    /**
     * Lets each replica extend its index for the claims with these groups by one step, which changes no outcome. Requires
     * feature level 9. The outcome is {@link CommandOutcome.Done}.
     */
    record ExtendIndex(EncodedTemplate template, int groupField, int groupLimit) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.extendIndex(this);
        }
    }

    /** Advances time, so that due leases, timeouts and transactions expire. The outcome is {@link CommandOutcome.Done}. */
    record Tick() implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.tick(this);
        }
    }
}
