package org.gridspace.client.session;

import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Pairs a reply with its request while the reply is being passed to the request's callback ({@link ReplySink}).
 * Confined to one thread.
 */
final class ReplyDelivery {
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

    /** Returns the ID of the entry that was found, or 0. */
    long entryId() {
        return reply instanceof Reply.Found found ? found.entryId() : 0;
    }
}
