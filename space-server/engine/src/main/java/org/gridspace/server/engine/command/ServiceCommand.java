package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.Refusal;
import org.jspecify.annotations.Nullable;

/** A command that no session asks for. */
public sealed interface ServiceCommand extends Command
        permits ServiceCommand.OpenSession,
                ServiceCommand.AttachSession,
                ServiceCommand.Adopted,
                ServiceCommand.BeginTerm,
                ServiceCommand.RaiseLevel,
                ServiceCommand.SetAccess,
                ServiceCommand.Tick,
                OutsideCommand {
    @Override
    default long session() {
        return 0;
    }

    /** Calls the visitor's method for this command. */
    <R> R accept(Visitor<R> visitor);

    /** Does something with each of these commands. */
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

        /** See {@link Tick}. */
        R tick(Tick command);

        /** See {@link OutsideCommand}. */
        R outside(OutsideCommand command);
    }

    /** Opens a session, attached; opening the same one again attaches to it. Answer: {@link Outcome.SessionOpened}. */
    record OpenSession(SessionId id, long leaseMillis) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.openSession(this);
        }
    }

    /** Replaces the text that says who may do what, which the engine keeps and doesn't read. From level 3 on. Answer: {@link Outcome.Done}. */
    record SetAccess(String text) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.setAccess(this);
        }
    }

    /** A client is back. Answer: {@link Outcome.SessionOpened}, or refused with {@link Refusal#SESSION_ENDED}. */
    record AttachSession(SessionId id, long eventsArrived) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.attachSession(this);
        }
    }

    /**
     * A session that calls listeners on behalf of the space has a registration when the session that made it ends.
     *
     * @param registration which registration
     * @param heir the session; null if nobody will call the listener
     */
    record Adopted(long registration, @Nullable SessionId heir) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.adopted(this);
        }
    }

    /**
     * A new term begins: whoever performs what the engine decides has taken over, from itself after a pause or from another. Before
     * anything that is due at this moment ends, all sessions are detached; each of them has its full lease from now, and so
     * has each active transaction of this space; other managers' transactions that aren't prepared abort, and the crash count that
     * the space gives to managers grows. Answer: {@link Outcome.Done}.
     *
     * @param secret random bits that no client knows. Those of a space's first term stay: what scoped sessions are told is
     *     enciphered with them
     */
    record BeginTerm(long secret) implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.beginTerm(this);
        }
    }

    /**
     * Everything that keeps the space can follow it to this level, and it has that from here on. There's no way back: a lower one changes nothing. Answer: {@link
     * Outcome.Done}.
     *
     * @param level one that this release knows
     */
    record RaiseLevel(int level) implements ServiceCommand {
        /** Checks the bounds. */
        public RaiseLevel {
            if (level < Level.OLDEST || level > Level.NEWEST) {
                throw new IllegalArgumentException(
                        "level " + level + ", and this release knows levels " + Level.OLDEST + " to " + Level.NEWEST);
            }
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.raiseLevel(this);
        }
    }

    /** Lets time pass: leases, timeouts and transactions that are due end. Answer: {@link Outcome.Done}. */
    record Tick() implements ServiceCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.tick(this);
        }
    }
}
