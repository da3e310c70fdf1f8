package org.gridspace.server.engine.command;

import org.gridspace.entry.EntryType;

/**
 * An engine command that can safely be repeated, such as renewing a session or defining an entry type. Each such
 * command applies to a whole session or to the space's entry types. The command needs no sequence number, because
 * applying it twice has the same effect as applying it once.
 */
public sealed interface IdempotentCommand extends Command {
    /** Calls the visitor's method for this command. */
    <R> R accept(Visitor<R> visitor);

    /** A visitor for the idempotent commands. */
    interface Visitor<R> {
        /** See {@link DetachSession}. */
        R detachSession(DetachSession command);

        /** See {@link RenewSession}. */
        R renewSession(RenewSession command);

        /** See {@link CloseSession}. */
        R closeSession(CloseSession command);

        /** See {@link AbandonSession}. */
        R abandonSession(AbandonSession command);

        /** See {@link CutShort}. */
        R cutShort(CutShort command);

        /** See {@link Acknowledge}. */
        R acknowledge(Acknowledge command);

        /** See {@link AcknowledgeEvents}. */
        R acknowledgeEvents(AcknowledgeEvents command);

        /** See {@link DefineType}. */
        R defineType(DefineType command);

        /** See {@link DescribeType}. */
        R describeType(DescribeType command);

        /** See {@link TakeCensus}. */
        R takeCensus(TakeCensus command);
    }

    /**
     * Reports that the connection of the given attachment has closed. The session's blocked requests keep their queue
     * positions, but match nothing until a client reattaches and repeats them. Has no effect if a client has already
     * reattached.
     */
    record DetachSession(long session, long attachment) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.detachSession(this);
        }
    }

    /** Restarts the session's lease because its client is alive. */
    record RenewSession(long session) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.renewSession(this);
        }
    }

    /**
     * Lets an inspection client end another client's blocked request or transaction as if it had timed out. The request
     * then finds nothing. The transaction is aborted unless the space has already prepared it. Requires feature level
     * 2.
     *
     * @param session the inspection client's session
     * @param waits true for a blocked request, false for a transaction
     * @param number the ID of the blocked request or transaction
     */
    record CutShort(long session, boolean waits, long number) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.cutShort(this);
        }
    }

    /** Ends the session of a client that has received everything it took. Unacknowledged takes become final. */
    record CloseSession(long session) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.closeSession(this);
        }
    }

    /**
     * Ends the session as if its lease had expired, because the client is leaving and its unacknowledged takes were
     * never delivered. Requires feature level 2.
     */
    record AbandonSession(long session) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.abandonSession(this);
        }
    }

    /**
     * Acknowledges outcomes that the client has received, so that their receipts are discarded.
     *
     * @param session the client's session
     * @param floor the sequence number up to which the client has finished all requests
     * @param above the sequence numbers of finished requests above the floor
     */
    record Acknowledge(long session, long floor, long[] above) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.acknowledge(this);
        }
    }

    /** Acknowledges all events up to the given number. The outcome is {@link CommandOutcome.Done}. */
    record AcknowledgeEvents(long session, long upTo) implements IdempotentCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.acknowledgeEvents(this);
        }
    }

    /** Defines an entry type. The outcome is {@link CommandOutcome.TypeDefined}; the same type always gets the same ID. */
    record DefineType(long session, EntryType type) implements IdempotentCommand {
        /** Creates a command issued by the service itself. */
        public DefineType(EntryType type) {
            this(0, type);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.defineType(this);
        }
    }

    /** Looks up the type with the given ID. The outcome is {@link CommandOutcome.TypeIs}. Read-only. */
    record DescribeType(long session, int typeId) implements IdempotentCommand {
        /** Creates a command issued by the service itself. */
        public DescribeType(int typeId) {
            this(0, typeId);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.describeType(this);
        }
    }

    /** Counts the visible entries of each type. The outcome is {@link CommandOutcome.Census}. Read-only. */
    record TakeCensus(long session) implements IdempotentCommand {
        /** Creates a command issued by the service itself. */
        public TakeCensus() {
            this(0);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.takeCensus(this);
        }
    }
}
