package org.gridspace.benchmarks.client;

/** A counter that several processes increment under a common lock. Each instance is confined to one thread. */
interface DistributedCounter {
    /** Increments the counter. */
    void increment() throws Exception;

    /** Increments the counter under an explicit lock, if {@link #increment} uses a monitor. */
    default void incrementUnderLock() throws Exception {
        increment();
    }

    /** Returns the value, which is read under the lock. */
    long read() throws Exception;

    /** Returns the number of requests sent to the server so far, including background requests. */
    long requests();

    /** Opens the counter that all clients of the given server share. */
    static DistributedCounter open(ServerEndpoint server) throws Exception {
        return switch (server.address().getScheme()) {
            case "jini" -> SharedObjectCounter.open(server);
            case "redis" -> new RedisCounter(server.address());
            default -> throw new IllegalArgumentException(server.address().toString());
        };
    }
}
