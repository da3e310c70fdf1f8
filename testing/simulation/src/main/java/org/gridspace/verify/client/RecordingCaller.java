package org.gridspace.verify.client;

import java.rmi.RemoteException;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.gridspace.verify.claim.ClaimWorkload;
import org.gridspace.verify.claim.QueueWorkload;
import org.gridspace.verify.claim.WorkloadClient;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/** Executes actions on the space and reports each invocation and result with a timestamp. Thread-safe. */
final class RecordingCaller implements WorkloadClient {
    private static final long HANDLER_NANOS = 2_000_000;

    private final ActionExecutor calls;
    private final ClientEventWriter eventWriter;
    private final AtomicLong numbers;

    /**
     * Creates a caller whose operation, entry and transaction numbers are greater than {@code firstNumber}. Each client
     * has its own range of numbers.
     */
    RecordingCaller(ActionExecutor calls, ClientEventWriter eventWriter, long firstNumber) {
        this.calls = calls;
        this.eventWriter = eventWriter;
        this.numbers = new AtomicLong(firstNumber);
    }

    /** Returns a claim workload for a range of keys. The client library must be of a release that has claims. */
    ClaimWorkload claims(EntryKeyRange keys, Random random) {
        return new ClaimWorkload(calls.typed(), this, keys.first(), random);
    }

    /** Like {@link #claims}, for conditions, groups and limits. */
    QueueWorkload queues(EntryKeyRange keys, Random random, int libraryLevel) {
        return new QueueWorkload(calls.typed(), this, keys.first(), random, libraryLevel);
    }

    @Override
    public boolean handle() {
        LockSupport.parkNanos(HANDLER_NANOS);
        return true;
    }

    @Override
    public long newNumber() {
        return numbers.incrementAndGet();
    }

    OperationResult execute(RecordedRequest action) {
        return recorded(action, () -> calls.perform(action));
    }

    @Override
    public OperationResult execute(RecordedRequest step, Callable<OperationResult> call) {
        return recorded(step, () -> calls.perform(call));
    }

    private OperationResult recorded(RecordedRequest action, Supplier<OperationResult> call) {
        long operation = newNumber();
        eventWriter.write(new ClientEvent.Asked(System.nanoTime(), operation, sessions(), action));
        OperationResult result = call.get();
        long nanos = System.nanoTime();
        eventWriter.write(new ClientEvent.Told(nanos, operation, sessions(), result));
        return result;
    }

    private int sessions() {
        try {
            return calls.sessions();
        } catch (RemoteException e) {
            throw new IllegalStateException(
                    "the test client has lost its session with the space and cannot open a new one", e);
        }
    }
}
