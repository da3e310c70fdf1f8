package org.gridspace.benchmarks.client;

/** A distributed counter implemented as a shared object with {@code synchronized} methods. */
final class SharedObjectCounter implements DistributedCounter {
    private final SharedObjectRequestCounter port;
    private final SharedCounterOperations tally;

    private SharedObjectCounter(SharedObjectRequestCounter port, SharedCounterOperations tally) {
        this.port = port;
        this.tally = tally;
    }

    static SharedObjectCounter open(ServerEndpoint server) throws Exception {
        SharedRootObject root = SharedRootObject.open(server, SharedCounter.class);
        return new SharedObjectCounter(root.port(), (SharedCounterOperations) root.object());
    }

    @Override
    public void increment() {
        tally.increment();
    }

    @Override
    public void incrementUnderLock() {
        tally.incrementUnderLock();
    }

    @Override
    public long read() {
        return tally.read();
    }

    @Override
    public long requests() {
        return port.requests();
    }
}
