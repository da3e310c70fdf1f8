package org.gridspace.child.grid;

import java.util.function.LongFunction;
import org.gridspace.child.protocol.AskPort;
import org.gridspace.child.protocol.Place;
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

/** Puts questions to the space and waits for the answers, on the asking thread. Thread-safe. */
final class Asker {
    private static final int LENGTH_BYTES = 4;

    private final AskPort port;

    Asker(AskPort port) {
        this.port = port;
    }

    AskPort port() {
        return port;
    }

    /** Asks for what is quickly done; an interrupted thread waits for the answer all the same, and stays interrupted. */
    Reply ask(LongFunction<Request> request) {
        long number = port.number();
        WireWriter frame = frame(request.apply(number));
        return ask(number, () -> port.ask(number, Place.REQUEST, frame.view().array(), frame.size()));
    }

    /** Offers a task to others; answers its number in the space, 0 if there is no room for it there. */
    long submit(byte[] task) {
        long number = port.number();
        try {
            Reply reply = ask(number, () -> port.submit(number, task));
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

    /** Gets a question into the pipe. */
    @FunctionalInterface
    private interface Sending {
        boolean send() throws InterruptedException;
    }

    private Reply ask(long number, Sending question) {
        if (!sent(question)) {
            throw ended(Happened.NO);
        }
        return answer(await(number, false));
    }

    /** However often the thread is interrupted. False if the task is over. */
    private static boolean sent(Sending question) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return question.send();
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

    /** Asks for what may take long; when the thread is interrupted the request is withdrawn, and the answer says what came of it. */
    Reply askPatiently(LongFunction<Request> request) {
        long number = port.number();
        WireWriter frame = frame(request.apply(number));
        try {
            if (!port.ask(number, Place.REQUEST, frame.view().array(), frame.size())) {
                throw ended(Happened.NO);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply.Withdrawn(number);
        }
        return answer(await(number, true));
    }

    /**
     * Asks in a place of that kind, and answers whatever the space does, refusals too; null if the task is over. An interrupt withdraws what is asked patiently, and nothing else;
     * the thread stays interrupted.
     */
    @Nullable
    Reply exchange(Request request, Place place, boolean patiently) {
        long number = request.sequence();
        WireWriter frame = frame(request);
        if (frame.size() > AskPort.MOST_BYTES) {
            return new Reply.Refused(number, Refusal.BAD_REQUEST, "more than fits into one request");
        }
        if (!sent(() -> port.ask(number, place, frame.view().array(), frame.size()))) {
            return null;
        }
        byte[] answer = await(number, patiently);
        return answer == null ? null : decoded(answer);
    }

    /** Waits for an answer however often the thread is interrupted; the first time the request is withdrawn if that is wanted. */
    private byte @Nullable [] await(long number, boolean withdraws) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return port.await(number);
                } catch (InterruptedException e) {
                    if (withdraws && !interrupted) {
                        WireWriter word = frame(new Request.Withdraw(number, number));
                        port.tell(word.view().array(), word.size());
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
            throw ended(Happened.UNKNOWN);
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
                    Reason.SPACE_LOST, Happened.UNKNOWN, "an answer that can't be read: " + e.getMessage(), e);
        }
    }

    private static JobSpaceException refusal(Reply.Refused refused) {
        if (refused.reason() == Refusal.SESSION_ENDED) {
            return new JobSpaceException(
                    Reason.SPACE_LOST, Happened.NO, "the way to the space is lost: " + refused.detail(), null);
        }
        if (refused.reason() == Refusal.UNREACHABLE) {
            return new JobSpaceException(
                    Reason.SPACE_LOST,
                    Happened.UNKNOWN,
                    "the way to the space was lost before it answered: " + refused.detail(),
                    null);
        }
        return new JobSpaceException(
                refused.reason() == Refusal.LIMIT ? Reason.FULL : Reason.REFUSED,
                Happened.NO,
                "the space refuses it (" + refused.reason().name() + "): " + refused.detail(),
                null);
    }

    private static JobSpaceException ended(Happened happened) {
        return new JobSpaceException(Reason.TASK_ENDED, happened, "the task that this belongs to has ended", null);
    }

    /** An answer to another question than was asked. */
    static JobSpaceException unexpected(Reply reply) {
        return new JobSpaceException(
                Reason.SPACE_LOST,
                Happened.UNKNOWN,
                "an answer that makes no sense: " + reply.getClass().getSimpleName(),
                null);
    }
}
