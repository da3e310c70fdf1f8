package org.gridspace.client.session;

import java.util.concurrent.Executor;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * A callback that receives the outcome of one request. Exactly one of {@link #answered} and {@link #failed} is called,
 * once, on any thread. Neither may block.
 */
public interface ReplySink {
    /** A sink that discards the outcome. */
    ReplySink NONE = new ReplySink() {
        @Override
        public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
            return true;
        }

        @Override
        public void failed(Exception problem) {}
    };

    /**
     * Receives the reply. The request is acknowledged if this method returns true.
     *
     * @param reply the reply
     * @param type the type of the entry if the reply is {@link Reply.Found}
     * @param sentAtMillis the local wall-clock time at which the request was last sent; leases are measured from this
     *     time
     * @return false if no caller has received the outcome, in which case taken entries return to the space when the
     *     session ends
     */
    boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis);

    /**
     * Returns whether a caller is about to wait for the reply and read it, so that the background thread does not have
     * to.
     */
    default boolean isAwaited() {
        return false;
    }

    /** Returns whether the types of the entries in the reply must be resolved before {@link #answered} is called. */
    default boolean needsTypes() {
        return true;
    }

    /**
     * Returns whether a reply that {@link #answered} has accepted stays unacknowledged until {@link Session#finishKept},
     * so that the caller can still give its entries back.
     */
    default boolean keepsReceipt() {
        return false;
    }

    /** Returns the executor on which {@link #answered} gets a single entry, and may then block; or null for none. */
    default @Nullable Executor executor() {
        return null;
    }

    /** Reports that the request has failed and that no reply will be delivered. */
    void failed(Exception problem);
}
