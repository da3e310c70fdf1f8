package org.gridspace.worker.input;

/**
 * The bytes of class paths, inputs and large values that a worker has transferred since it started. Results do not
 * count.
 *
 * @param fromPeers the bytes that other workers have sent
 * @param fromHosts the bytes that the hosts of spaces have sent
 * @param uploaded the bytes that the worker has sent to other workers
 */
public record TransferStats(long fromPeers, long fromHosts, long uploaded) {
    /** The statistics of a worker that has transferred nothing. */
    public static final TransferStats NONE = new TransferStats(0, 0, 0);

    /** Returns the sum of both statistics. */
    public TransferStats plus(TransferStats other) {
        return new TransferStats(fromPeers + other.fromPeers, fromHosts + other.fromHosts, uploaded + other.uploaded);
    }
}
