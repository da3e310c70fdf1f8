package org.gridspace.benchmarks.client;

/** A number that several processes count up, each under a lock that excludes the others. Confined to one thread. */
interface Counter {
    /** Adds one. */
    void up() throws Exception;

    /** The number, read under the lock. */
    long read() throws Exception;

    /** What the server was asked so far, in the background too. */
    long requests();

    /** The counter of all processes that are connected there. */
    static Counter open(Connected to) throws Exception {
        return switch (to.address().getScheme()) {
            case "jini" -> SharedCounter.open(to);
            case "redis" -> new RedisCounter(to.address());
            default -> throw new IllegalArgumentException(to.address().toString());
        };
    }
}
