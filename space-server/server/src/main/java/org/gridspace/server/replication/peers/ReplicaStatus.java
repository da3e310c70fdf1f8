package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The status of a host's replica of a space, as reported to other hosts. Immutable.
 *
 * @param state the state of the replica
 * @param term the term of the last log entry, if the replica may be missing entries or other hosts have not yet
 *     confirmed that it is complete
 * @param index the index of the last log entry; set whenever {@code term} is set, and when the replica reports its
 *     progress
 */
public record ReplicaStatus(State state, long term, long index) implements Comparable<ReplicaStatus> {

    /** The state of a replica. The ordinals are sent to other hosts, so the order must not change. */
    public enum State {
        /** The host has no replica. */
        NOTHING,
        /** The replica knows the leader of the space. */
        LED,
        /** The replica knows no leader. */
        LEADERLESS,
        /**
         * The replica may be missing its most recent entries, for example after a machine crash, and does not
         * participate.
         */
        DOUBTFUL,
        /** The replica is not open, but may be opened soon. */
        CLOSED,
        /** The space has a leader, and the requester is no longer a member. */
        REMOVED,
        /** The space has been destroyed permanently. */
        DESTROYED
    }

    private static final State[] STATES = State.values();

    void write(DataOutputStream out) throws IOException {
        out.writeByte(state.ordinal());
        out.writeLong(term);
        out.writeLong(index);
    }

    static ReplicaStatus read(DataInputStream in) throws IOException {
        int state = in.readUnsignedByte();
        HostMessageCodec.require(state < STATES.length, "unknown replica state");
        return new ReplicaStatus(STATES[state], in.readLong(), in.readLong());
    }

    public static ReplicaStatus of(State state) {
        return new ReplicaStatus(state, 0, -1);
    }

    /** Compares by last log entry. The replica with the more up-to-date log is greater. */
    @Override
    public int compareTo(ReplicaStatus other) {
        return term != other.term ? Long.compare(term, other.term) : Long.compare(index, other.index);
    }
}
