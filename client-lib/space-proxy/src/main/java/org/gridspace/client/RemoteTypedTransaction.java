package org.gridspace.client;

import java.util.concurrent.CompletableFuture;
import org.gridspace.task.heap.MemoryOrder;

/** Implements {@link TypedTransaction} with a transaction that this process's session owns. Thread-safe. */
final class RemoteTypedTransaction implements TypedTransaction {
    private final SpaceClient client;
    private final long number;
    private final TypedSpace space;
    private boolean ended;

    RemoteTypedTransaction(RemoteSpace space, SpaceClient client, long number) {
        this.client = client;
        this.number = number;
        this.space = new RemoteTypedSpace(space, number);
    }

    @Override
    public TypedSpace space() {
        return space;
    }

    @Override
    public void commit() {
        MemoryOrder.release();
        RemoteTypedSpace.await(client.transactions().end(number, true));
        end();
    }

    @Override
    public CompletableFuture<Void> commitAsync() {
        MemoryOrder.release();
        return RemoteTypedSpace.typed(client.transactions().end(number, true).whenComplete((done, problem) -> {
            if (problem == null) {
                end();
            }
        }));
    }

    @Override
    public void close() {
        if (end()) {
            client.transactions().end(number, false); // no need to wait: if the abort is lost, the transaction expires
        }
    }

    private synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        return first;
    }
}
