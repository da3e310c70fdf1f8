package org.gridspace.client.session;

import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Pairs a reply with its request while the reply is being passed to the request's callback ({@link ReplySink}).
 * Confined to one thread.
 */
final class ReplyDelivery {
    private static final int MAX_MINOR_BYTES = 4 << 10;

    final PendingRequest request;
    final Reply reply;
    /** The type of the entry, if the reply contains a single entry. */
    final @Nullable EntryType type;
    /** Whether this delivery has claimed the request's outcome. If not, entry types must be looked up first. */
    final boolean isClaimed;
    /** Whether the sink has accepted the outcome. */
    boolean accepted;

    ReplyDelivery(PendingRequest request, Reply reply, @Nullable EntryType type, boolean isClaimed) {
        this.request = request;
        this.reply = reply;
        this.type = type;
        this.isClaimed = isClaimed;
    }

    /** Returns whether the request has permanently removed entries from the space. */
    boolean took() {
        return request.isTake() && (reply instanceof Reply.Found || reply instanceof Reply.FoundBatch);
    }

    /** Returns whether the acknowledgement would only let the space discard a few bytes, and can therefore wait. */
    boolean isMinor() {
        if (reply instanceof Reply.Found found) {
            return !took() && found.fields().length <= MAX_MINOR_BYTES;
        }
        return reply instanceof Reply.Written
                || reply instanceof Reply.Attempted claimed
                        && claimed.entries().size() == 1
                        && claimed.entries().get(0).entry().bytes() <= MAX_MINOR_BYTES
                || reply instanceof Reply.Granted
                || reply instanceof Reply.Done
                || reply instanceof Reply.NothingFound
                || reply instanceof Reply.Withdrawn
                || reply instanceof Reply.Committed committed
                        && committed.entryIds().length * Long.BYTES <= MAX_MINOR_BYTES;
    }

    /** Returns the ID of the entry that was found, or 0. */
    long entryId() {
        return reply instanceof Reply.Found found ? found.entryId() : 0;
    }
}
