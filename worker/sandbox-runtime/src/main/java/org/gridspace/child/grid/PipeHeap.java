package org.gridspace.child.grid;

import java.io.InvalidObjectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.child.protocol.AskPort;
import org.gridspace.child.protocol.Place;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapFailure.Reason;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.heap.HeapAnswers;
import org.jspecify.annotations.Nullable;

/**
 * One task's way to the objects that it shares, over the pipe to its worker. Its threads wait in the space as long as there are places for that. A further one does without: it
 * gives up all that it is to give up, and then looks again and again. Thread-safe.
 */
final class PipeHeap implements HeapPort {
    private static final long SHORTEST_PAUSE_MILLIS = 2;
    private static final long LONGEST_PAUSE_MILLIS = 50;

    private final AskPort port;
    private final Asker asker;

    PipeHeap(AskPort port) {
        this.port = port;
        this.asker = new Asker(port);
    }

    @Override
    public HeapNews step(HeapStep step) {
        try {
            step.check();
        } catch (IllegalArgumentException e) {
            throw new HeapFailure(Reason.REFUSED, String.valueOf(e.getMessage()), e);
        }
        HeapRequest.Sync request = new HeapRequest.Sync(port.number(), step);
        if (!request.mayWait()) {
            return HeapAnswers.news(ask(request, Place.STEP, false));
        }
        return port.enter(request.sequence(), Place.WAIT) ? waited(request, true) : withoutPlace(step);
    }

    @Override
    public HeapStretch read(HeapReading reading) {
        return HeapAnswers.stretch(ask(new HeapRequest.ReadHeap(port.number(), reading), Place.STEP, false));
    }

    private Reply ask(HeapRequest request, Place place, boolean patiently) {
        Reply reply = asker.exchange(request, place, patiently);
        if (reply == null) {
            throw new HeapFailure(Reason.ENDED, "the task that this belongs to has ended", null);
        }
        return reply;
    }

    /** Waits in the space; an interrupt ends that if it's done patiently. */
    private HeapNews waited(HeapRequest.Sync request, boolean patiently) {
        Reply reply = ask(request, Place.WAIT, patiently);
        return reply instanceof Reply.Withdrawn // before it was sent: all but the waiting is still to be done
                ? step(request.step().after(Long.MAX_VALUE))
                : HeapAnswers.news(reply);
    }

    private HeapNews withoutPlace(HeapStep step) {
        if (step.then() instanceof HeapStep.Await await) {
            List<HeapStep.Monitor> releases = new ArrayList<>(step.releases());
            releases.add(await.monitor());
            step(new HeapStep(
                    step.heap(),
                    step.leaseMillis(),
                    step.epoch(),
                    step.held(),
                    step.changes(),
                    step.signals(),
                    releases,
                    new HeapStep.Nothing(),
                    List.of(),
                    step.holder()));
            boolean interrupted = pause(Math.min(LONGEST_PAUSE_MILLIS, await.timeoutMillis()));
            try { // as if it had been woken up for no reason, which Java allows
                return enter(
                        rest(step, releases, new HeapStep.Enter(await.monitor().node(), Long.MAX_VALUE)), false);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
        HeapNews news = step(step.after(Long.MAX_VALUE));
        if (step.then() instanceof HeapStep.Enter enter && news.token() == 0) {
            return enter(rest(step, step.releases(), enter), true);
        }
        return news;
    }

    /** What is left of a step when all else is done. What has changed since its epoch is still to be told. */
    private static HeapStep rest(HeapStep step, List<HeapStep.Monitor> released, HeapStep.Enter enter) {
        List<Long> held = new ArrayList<>(step.held());
        for (HeapStep.Monitor monitor : released) {
            held.remove(monitor.token());
        }
        return new HeapStep(
                step.heap(),
                step.leaseMillis(),
                step.epoch(),
                held,
                List.of(),
                List.of(),
                List.of(),
                enter,
                step.wanted(),
                step.holder());
    }

    /** Enters a monitor: asks for it now and then, until there is a place to wait for it. */
    private HeapNews enter(HeapStep step, boolean patiently) {
        long start = System.nanoTime();
        long pause = SHORTEST_PAUSE_MILLIS;
        boolean interrupted = false;
        try {
            while (true) {
                HeapStep left = step.after(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
                HeapRequest.Sync request = new HeapRequest.Sync(port.number(), left);
                boolean over = !request.mayWait() || patiently && interrupted;
                if (!over && port.enter(request.sequence(), Place.WAIT)) {
                    return waited(request, patiently);
                }
                HeapNews news = step(step.after(Long.MAX_VALUE));
                if (over || news.token() != 0) {
                    return news;
                }
                interrupted |= pause(pause);
                pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether the thread was interrupted, which ends the pause; the flag is clear then. */
    private static boolean pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    @Override
    public HeapObject make(String type) {
        return port.make(type);
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return port.array(type, length);
    }

    @Override
    public byte[] write(Object value) {
        try {
            return port.write(value);
        } catch (Exception | StackOverflowError e) { // the job's code runs
            throw new IllegalArgumentException("a value that can't be shared: ".concat(String.valueOf(e)), e);
        }
    }

    @Override
    public @Nullable Object read(byte[] bytes) {
        try {
            return port.read(bytes);
        } catch (Exception | StackOverflowError | LinkageError e) { // the job's code runs
            throw new IllegalArgumentException(reason(e), e);
        }
    }

    /** The task's code has what it names, and as much of the program as there's room for. */
    private static String reason(Throwable problem) {
        if (problem instanceof ClassNotFoundException) {
            return "the task's code has no class "
                    .concat(String.valueOf(problem.getMessage()))
                    .concat(
                            ": name the class in it, or submit the task when an object of that class is shared already");
        }
        boolean isLambda =
                problem instanceof InvalidObjectException && problem.getCause() instanceof ReflectiveOperationException;
        return isLambda
                ? "the task's code doesn't have that lambda: share it before the task is submitted, or an object of a class that the task's code names"
                : "a shared value that can't be read here: ".concat(String.valueOf(problem));
    }
}
