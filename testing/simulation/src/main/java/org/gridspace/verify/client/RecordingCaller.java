package org.gridspace.verify.client;

import java.rmi.RemoteException;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/** Executes actions on the space and reports each invocation and result with a timestamp. Thread-safe. */
final class RecordingCaller {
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

    long newNumber() {
        return numbers.incrementAndGet();
    }

    OperationResult execute(RecordedRequest action) {
        long operation = newNumber();
        eventWriter.write(new ClientEvent.Asked(System.nanoTime(), operation, sessions(), action));
        OperationResult result = calls.perform(action);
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
