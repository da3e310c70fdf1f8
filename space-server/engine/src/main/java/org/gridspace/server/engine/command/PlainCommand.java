package org.gridspace.server.engine.command;

import org.gridspace.entry.EntryType;

/** A command about a session as a whole, or about types. It needs no number: done twice, it is as good as done once. */
public sealed interface PlainCommand extends Command {
    /** Calls the visitor's method for this command. */
    <R> R accept(Visitor<R> visitor);

    /** Does something with each of these commands. */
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
     * The connection of that attachment ended: waits keep their place and match nothing until a client attaches again and repeats
     * them. Changes nothing if it has been attached anew.
     */
    record DetachSession(long session, long attachment) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.detachSession(this);
        }
    }

    /** The client is alive: the session's lease starts anew. */
    record RenewSession(long session) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.renewSession(this);
        }
    }

    /**
     * Somebody who looks into the space ends what another client has begun, as if its time were up: a request that waits, which then finds nothing, or a
     * transaction, which is undone unless the space has promised that it can commit. From level 2 on.
     *
     * @param session who does so
     * @param waits whether it's a request that waits
     * @param number its place among those that wait, or the transaction's number
     */
    record CutShort(long session, boolean waits, long number) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.cutShort(this);
        }
    }

    /** The client leaves, having everything it took: ends the session, keeping unacknowledged takes taken. */
    record CloseSession(long session) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.closeSession(this);
        }
    }

    /** The client leaves, and nobody has what it took and didn't acknowledge: ends the session as its lease would. Since level 2. */
    record AbandonSession(long session) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.abandonSession(this);
        }
    }

    /**
     * The client has these outcomes: their receipts go.
     *
     * @param session whose
     * @param floor every request up to this number is finished for the client
     * @param above finished requests beyond the floor
     */
    record Acknowledge(long session, long floor, long[] above) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.acknowledge(this);
        }
    }

    /** The client has the events up to this number. Answer: {@link Outcome.Done}. */
    record AcknowledgeEvents(long session, long upTo) implements PlainCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.acknowledgeEvents(this);
        }
    }

    /** Makes a type known. Answer: {@link Outcome.TypeDefined}; the same type always has the same number. */
    record DefineType(long session, EntryType type) implements PlainCommand {
        /** As the service itself does it. */
        public DefineType(EntryType type) {
            this(0, type);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.defineType(this);
        }
    }

    /** Asks for the type behind a number. Answer: {@link Outcome.TypeIs}. Changes nothing. */
    record DescribeType(long session, int typeId) implements PlainCommand {
        /** As the service itself does it. */
        public DescribeType(int typeId) {
            this(0, typeId);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.describeType(this);
        }
    }

    /** Asks how many visible entries of each type there are. Answer: {@link Outcome.Census}. Changes nothing. */
    record TakeCensus(long session) implements PlainCommand {
        /** As the service itself does it. */
        public TakeCensus() {
            this(0);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.takeCensus(this);
        }
    }
}
