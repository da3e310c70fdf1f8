package org.gridspace.sandbox.runtime.grid;

import java.util.function.LongFunction;
import org.gridspace.sandbox.runtime.protocol.RequestCategory;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobSpaceException.Happened;
import org.gridspace.task.JobSpaceException.Reason;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.jspecify.annotations.Nullable;

/** Sends requests to the space and waits for the replies on the calling thread. Thread-safe. */
final class SpaceRequester {
    private static final int LENGTH_BYTES = 4;

    private final TaskRequestChannel port;

    SpaceRequester(TaskRequestChannel port) {
        this.port = port;
    }

    TaskRequestChannel port() {
        return port;
    }

    /**
     * Sends a request that completes quickly and returns its reply. An interrupted thread keeps waiting, and its
     * interrupt status is preserved.
     */
    Reply call(LongFunction<Request> request) {
        long number = port.number();
        WireWriter frame = frame(request.apply(number));
        return call(
                number,
                () -> port.sendRequest(
                        number, RequestCategory.REQUEST, frame.view().array(), frame.size()));
    }

    /** Submits a subtask for other workers to run. Returns its number in the space, or 0 if the space is full. */
    long submit(byte[] task) {
        long number = port.number();
        try {
            Reply reply = call(number, () -> port.submit(number, task));
            if (reply instanceof Reply.Written written) {
                return written.entryId();
            }
            throw unexpected(reply);
        } catch (JobSpaceException e) {
            if (e.reason() == Reason.FULL) {
                return 0;
            }
            throw e;
        }
    }

    /** Throws if the task has finished, as a request would. */
    void requireRunning() {
        if (port.isFinished()) {
            throw taskEnded(Happened.NO);
        }
    }

    /** Sends the next bytes of a file. */
    void sendFile(long number, byte[] bytes, int length) {
        if (!sendUninterruptibly(() -> port.sendFile(number, bytes, length))) {
            throw taskEnded(Happened.NO);
        }
    }

    /** Ends a file, and returns the name of its blob. */
    String endFile(long number) {
        Reply reply = call(number, () -> port.sendFile(number, new byte[0], 0));
        if (reply instanceof Reply.InputIs stored) {
            return stored.path();
        }
        throw unexpected(reply);
    }

    /** Writes a request to the pipe. */
    @FunctionalInterface
    private interface RequestSender {
        boolean send() throws InterruptedException;
    }

    private Reply call(long number, RequestSender sender) {
        if (!sendUninterruptibly(sender)) {
            throw taskEnded(Happened.NO);
        }
        return answer(await(number, false));
    }

    /** Sends a request, retrying after interrupts. Returns false if the task has finished. */
    private static boolean sendUninterruptibly(RequestSender sender) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return sender.send();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Sends a request that may block for a long time. If the thread is interrupted, the request is withdrawn, and the
     * reply tells whether it had already taken effect.
     */
    Reply callInterruptibly(LongFunction<Request> request) {
        long number = port.number();
        WireWriter frame = frame(request.apply(number));
        try {
            if (!port.sendRequest(number, RequestCategory.REQUEST, frame.view().array(), frame.size())) {
                throw taskEnded(Happened.NO);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply.Withdrawn(number);
        }
        return answer(await(number, true));
    }

    /**
     * Sends a request of the given category and returns the reply, even if it is a refusal, or null if the task has
     * finished. An interrupt withdraws the request only if {@code interruptibly} is true. The interrupt status is
     * preserved.
     */
    @Nullable
    Reply exchange(Request request, RequestCategory category, boolean interruptibly) {
        long number = request.sequence();
        WireWriter frame = frame(request);
        if (frame.size() > TaskRequestChannel.MAX_REQUEST_BYTES) {
            return new Reply.Refused(number, Refusal.BAD_REQUEST, "the request exceeds the maximum size");
        }
        if (!sendUninterruptibly(
                () -> port.sendRequest(number, category, frame.view().array(), frame.size()))) {
            return null;
        }
        byte[] answer = await(number, interruptibly);
        return answer == null ? null : decoded(answer);
    }

    /**
     * Waits for a reply, even if the thread is interrupted. If {@code withdrawOnInterrupt} is true, the first interrupt withdraws
     * the request.
     */
    private byte @Nullable [] await(long number, boolean withdrawOnInterrupt) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return port.await(number);
                } catch (InterruptedException e) {
                    if (withdrawOnInterrupt && !interrupted) {
                        WireWriter withdrawal = frame(new Request.Withdraw(number, number));
                        port.sendOneWay(withdrawal.view().array(), withdrawal.size());
                    }
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static WireWriter frame(Request request) {
        WireWriter out = new WireWriter(256);
        RequestCodec.write(request, out);
        return out;
    }

    private static Reply answer(byte @Nullable [] frame) {
        if (frame == null) {
            throw taskEnded(Happened.UNKNOWN);
        }
        Reply reply = decoded(frame);
        if (reply instanceof Reply.Refused refused) {
            throw refusal(refused);
        }
        return reply;
    }

    private static Reply decoded(byte[] frame) {
        try {
            return ReplyCodec.read(new WireReader(frame, LENGTH_BYTES, frame.length - LENGTH_BYTES))
                    .get(0);
        } catch (WireFormatException e) {
            throw new JobSpaceException(
                    Reason.SPACE_LOST,
                    Happened.UNKNOWN,
                    "cannot decode the reply from the space: " + e.getMessage(),
                    e);
        }
    }

    private static JobSpaceException refusal(Reply.Refused refused) {
        if (refused.reason() == Refusal.SESSION_ENDED) {
            return new JobSpaceException(
                    Reason.SPACE_LOST, Happened.NO, "the connection to the space was lost: " + refused.detail(), null);
        }
        if (refused.reason() == Refusal.UNREACHABLE) {
            return new JobSpaceException(
                    Reason.SPACE_LOST,
                    Happened.UNKNOWN,
                    "the connection to the space was lost before it replied: " + refused.detail(),
                    null);
        }
        return new JobSpaceException(
                refused.reason() == Refusal.LIMIT ? Reason.FULL : Reason.REFUSED,
                Happened.NO,
                "the space refused the request (" + refused.reason().name() + "): " + refused.detail(),
                null);
    }

    private static JobSpaceException taskEnded(Happened happened) {
        return new JobSpaceException(
                Reason.TASK_ENDED,
                happened,
                "the task that owns this object has already ended"
                        + "; call JobSpace.current() in each task instead of keeping its objects",
                null);
    }

    /** Returns the exception for a reply that does not match its request. */
    static JobSpaceException unexpected(Reply reply) {
        return new JobSpaceException(
                Reason.SPACE_LOST,
                Happened.UNKNOWN,
                "unexpected reply from the space: " + reply.getClass().getSimpleName(),
                null);
    }
}
