package org.gridspace.verify.client;

import java.io.EOFException;
import java.io.ObjectInputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.gridspace.grid.Grid;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Main class of a test client process. The arguments are the tracker address, the client's own address, the space name,
 * and the offset for the numbers that the client assigns to its operations, entries and transactions.
 */
public final class ClientProgram {
    private final RecordingCaller caller;
    private final ClientEventWriter eventWriter;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private @Nullable RandomWorkload workload;
    private @Nullable Future<?> work;

    private ClientProgram(Grid grid, ClientEventWriter eventWriter, long firstNumber) {
        this.eventWriter = eventWriter;
        this.caller = new RecordingCaller(new ActionExecutor(grid), eventWriter, firstNumber);
    }

    /** Executes commands until standard input ends, and then exits immediately. */
    public static void main(String[] args) throws Exception {
        PrintStream events = System.out;
        System.setOut(System.err); // reserve standard output for events
        var eventWriter = new ClientEventWriter(events);
        var program = new ClientProgram(
                GridConnector.connect(args[0], args[1], args[2]), eventWriter, Long.parseLong(args[3]));
        program.caller.execute(new RecordedRequest.Match(false, false, List.of(0), 1, 0, 0)); // opens the connection
        eventWriter.write(new ClientEvent.Idle());
        try (var orders = new ObjectInputStream(System.in)) {
            while (true) {
                program.handle((ClientCommand) orders.readObject());
            }
        } catch (EOFException e) {
            System.exit(0);
        }
    }

    private void handle(ClientCommand order) throws Exception {
        if (order instanceof ClientCommand.Work some) {
            workload = new RandomWorkload(caller, some);
            work = threads.submit(workload);
        } else if (order instanceof ClientCommand.Halt) {
            halt();
        } else if (order instanceof ClientCommand.Ask ask) {
            threads.execute(() -> caller.execute(ask.action()));
        } else if (order instanceof ClientCommand.Sweep sweep) {
            sweep.keys().all().forEach(this::sweep);
            eventWriter.write(new ClientEvent.Idle());
        } else if (order instanceof ClientCommand.FinishClaims) {
            Objects.requireNonNull(workload).finishClaims();
            eventWriter.write(new ClientEvent.Idle());
        }
    }

    private void halt() throws Exception {
        if (workload != null && work != null) {
            workload.halt();
            work.get();
        }
        eventWriter.write(new ClientEvent.Idle());
    }

    private void sweep(int key) {
        var take = new RecordedRequest.Match(true, false, List.of(key), 1, 0, 0);
        boolean more = true;
        while (more) {
            more = caller.execute(take) instanceof OperationResult.Found;
        }
    }
}
