package org.gridspace.wire.heap;

import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapFailure.Reason;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.Reply;

/** Converts a space's replies to heap requests into results or {@link HeapFailure} exceptions. Stateless. */
public final class HeapReplyTranslator {
    private HeapReplyTranslator() {}

    /** Returns the result of a step, or throws {@link HeapFailure} if the reply is an error. */
    public static HeapNews news(Reply reply) {
        if (reply instanceof Reply.Synced synced) {
            return synced.news();
        }
        throw failure(reply);
    }

    /** Returns a segment of a node, or throws {@link HeapFailure} if the reply is an error. */
    public static HeapStretch stretch(Reply reply) {
        if (reply instanceof Reply.HeapRead read) {
            return read.stretch();
        }
        throw failure(reply);
    }

    /** Returns the ID of a heap, or throws {@link HeapFailure} if the reply is an error. */
    public static HeapId heap(Reply reply) {
        if (reply instanceof Reply.HeapIs found) {
            return found.heap();
        }
        throw failure(reply);
    }

    /** Returns the remaining lease of a heap in milliseconds, or throws {@link HeapFailure} if the reply is an error. */
    public static long lease(Reply reply) {
        if (reply instanceof Reply.Granted granted) {
            return granted.leaseMillis();
        }
        throw failure(reply);
    }

    private static HeapFailure failure(Reply reply) {
        return reply instanceof Reply.Refused refused
                ? new HeapFailure(reason(refused.reason()), refused.detail(), null)
                : new HeapFailure(
                        Reason.UNREACHABLE,
                        "unexpected reply from the space: " + reply.getClass().getSimpleName(),
                        null);
    }

    private static Reason reason(Refusal refusal) {
        return switch (refusal) {
            case LOCK_LOST -> Reason.LOST;
            case DEADLOCK -> Reason.DEADLOCK;
            case UNKNOWN_HEAP -> Reason.ENDED;
            case UNKNOWN_NODE -> Reason.MISSING;
            case NODE_CHANGED -> Reason.CHANGED;
            case LIMIT -> Reason.FULL;
            case UNREACHABLE -> Reason.UNREACHABLE;
            default -> Reason.REFUSED;
        };
    }
}
