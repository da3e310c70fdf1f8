package org.gridspace.server.replication.peers;

import org.gridspace.common.QuantityFormat;

/**
 * Compares the data that a leader wants to send to a replica with the room on that replica's disk. Immutable.
 *
 * @param neededBytes the size of the leader's snapshot and value files
 * @param availableBytes the free space, plus what the replica can gain by giving up its old copy
 */
public record TransferRoom(long neededBytes, long availableBytes) {
    /** The value for a replica that is not known to need a transfer. */
    public static final TransferRoom NONE = new TransferRoom(0, 0);

    /** Returns whether the replica cannot catch up until its disk has more room. */
    public boolean isLacking() {
        return availableBytes < neededBytes;
    }

    /** Describes both sizes, as a clause whose subject is the replica. */
    public String text() {
        return "it needs " + QuantityFormat.bytes(neededBytes) + ", but its disk has room for only "
                + QuantityFormat.bytes(availableBytes);
    }
}
