package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * What a host has of a space. Immutable.
 *
 * @param state see there
 * @param term that of the last entry, if the replica is doubtful
 * @param index that of the last entry, if the replica is doubtful
 */
public record Holding(State state, long term, long index) implements Comparable<Holding> {

    /** How a replica is. The order is that of the numbers in a greeting. */
    public enum State {
        /** There's none. */
        NOTHING,
        /** It knows who leads the space. */
        LED,
        /** It knows of no leader. */
        LEADERLESS,
        /** The machine went down while it was in use: its last entries may be missing, and it takes no part. */
        DOUBTFUL,
        /** It isn't open, but may be soon. */
        CLOSED,
        /** The space has a leader, and whoever asks isn't one of its members any more. */
        REMOVED,
        /** The space was destroyed, for good. */
        DESTROYED
    }

    private static final State[] STATES = State.values();

    void write(DataOutputStream out) throws IOException {
        out.writeByte(state.ordinal());
        out.writeLong(term);
        out.writeLong(index);
    }

    static Holding read(DataInputStream in) throws IOException {
        int state = in.readUnsignedByte();
        HostFormat.require(state < STATES.length, "an unknown state");
        return new Holding(STATES[state], in.readLong(), in.readLong());
    }

    public static Holding of(State state) {
        return new Holding(state, 0, -1);
    }

    /** The one that has kept more is the greater one. */
    @Override
    public int compareTo(Holding other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }
}
