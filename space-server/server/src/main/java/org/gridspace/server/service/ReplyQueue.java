package org.gridspace.server.service;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Sends the replies of one connection in order. A reply waits until the connection can take it and its entries have been read
 * from disk, and later replies wait behind it. Confined to the service's thread.
 */
final class ReplyQueue {
    /** The size up to which replies are read together, and from which further requests wait. */
    private static final long GROUP_BYTES = 1 << 20;

    private final ReplyChannel port;
    private final ReplyValueReader reader;
    private final Queue<Waiting> waiting = new ArrayDeque<>(0);
    private long waitingBytes;
    private long eventBytes;
    private boolean isReading;
    private boolean hasThrottled;
    private boolean isClosed;

    /** @param eventBytes the memory that an event occupies, or 0 for the reply to a request */
    private record Waiting(ReplyValueReader.PendingReply reply, long bytes, long eventBytes, boolean isOnDisk) {}

    ReplyQueue(ReplyChannel port, ReplyValueReader reader) {
        this.port = port;
        this.reader = reader;
    }

    void send(Reply reply) {
        if (isHeldUp()) {
            add(new Waiting(_ -> reply, FoundEntry.OVERHEAD_BYTES, 0, false));
        } else {
            port.send(reply);
        }
    }

    void send(long sequence, CommandOutcome outcome, long nowMillis) {
        boolean isOnDisk = outcome instanceof CommandOutcome.Retained found && ReplyTranslator.hasHeads(found);
        if (outcome instanceof CommandOutcome.Retained found && (isOnDisk || isHeldUp())) {
            add(new Waiting(
                    whole -> ReplyTranslator.of(sequence, outcome, nowMillis, whole),
                    FoundEntry.OVERHEAD_BYTES + found.bytes(),
                    0,
                    isOnDisk));
        } else {
            send(ReplyTranslator.of(sequence, outcome, nowMillis, UnaryOperator.identity()));
        }
    }

    void send(Completions.Event event) {
        FoundEntry entry = event.entry();
        boolean isOnDisk = entry != null && entry.stored() != null;
        if (isOnDisk || isHeldUp()) {
            long bytes = entry == null ? FoundEntry.OVERHEAD_BYTES : entry.bytes();
            add(new Waiting(
                    whole -> ReplyTranslator.of(event, entry == null ? null : whole.apply(entry)),
                    bytes,
                    isOnDisk ? FoundEntry.OVERHEAD_BYTES : bytes,
                    isOnDisk));
            port.eventsQueued();
        } else {
            port.send(ReplyTranslator.of(event, entry));
        }
    }

    private boolean isHeldUp() {
        return isReading || !waiting.isEmpty() || !port.isWritable();
    }

    /** Returns the memory of the waiting events. Unlike replies, they keep coming while the client's requests wait. */
    long eventBytes() {
        return eventBytes;
    }

    /** Returns whether further requests must wait until {@link ReplyChannel#resume} is called. */
    boolean throttles() {
        hasThrottled = waitingBytes >= GROUP_BYTES;
        return hasThrottled;
    }

    /** Drops the waiting replies. The client gets those that matter when it repeats its requests on its next connection. */
    void close() {
        isClosed = true;
        waiting.clear();
        eventBytes = 0;
    }

    /** Sends the replies that the connection can take now. May call back into the service. */
    void proceed() {
        sendWaiting();
        if (hasThrottled && !throttles()) {
            port.resume();
        }
    }

    private void add(Waiting reply) {
        if (!isClosed) {
            waiting.add(reply);
            waitingBytes += reply.bytes;
            eventBytes += reply.eventBytes;
            sendWaiting();
        }
    }

    private void sendWaiting() {
        while (!isReading && !waiting.isEmpty() && port.isWritable()) {
            if (waiting.element().isOnDisk) {
                readGroup();
            } else {
                port.send(removeNext().apply(UnaryOperator.identity()));
            }
        }
    }

    private ReplyValueReader.PendingReply removeNext() {
        Waiting next = waiting.remove();
        waitingBytes -= next.bytes;
        eventBytes -= next.eventBytes;
        return next.reply;
    }

    private void readGroup() {
        isReading = true;
        var group = new ArrayList<ReplyValueReader.PendingReply>();
        long before = waitingBytes;
        while (!waiting.isEmpty() && before - waitingBytes < GROUP_BYTES) {
            group.add(removeNext());
        }
        reader.read(group, before - waitingBytes, this::onRead);
    }

    private void onRead(@Nullable List<Reply> replies) {
        if (isClosed) {
            return;
        } else if (replies == null) {
            close();
            port.end(CloseReason.CLOSING, "the host cannot read an entry from its disk");
            return;
        }
        replies.forEach(port::send);
        isReading = false;
        proceed();
    }
}
