package org.gridspace.server.service;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.server.engine.command.ValueStore;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Completes replies with the large values that are on disk, on other threads, so that a slow disk delays no other connection.
 * The groups of replies that are read at a time take at most 8 MiB together, unless there is only one. Confined to the service's
 * thread.
 */
final class ReplyValueReader {
    private static final Logger LOG = System.getLogger(ReplyValueReader.class.getName());
    private static final long MOST_BYTES = 8 << 20;
    private static final int THREADS = 4;

    private final CommandLog log;
    private final Supplier<ValueStore> store;
    private final Queue<Reading> waiting = new ArrayDeque<>();
    private long runningBytes;

    private record Reading(long bytes, Runnable start) {}

    /** Builds a reply, given a function that returns the whole entry for a head. May run on any thread. */
    @FunctionalInterface
    interface PendingReply extends Function<UnaryOperator<FoundEntry>, Reply> {}

    ReplyValueReader(CommandLog log, Supplier<ValueStore> store) {
        this.log = log;
        this.store = store;
    }

    /** Passes the replies to the receiver on the service's thread, or null if an entry cannot be read. */
    void read(List<PendingReply> replies, long bytes, Consumer<@Nullable List<Reply>> receiver) {
        ValueStore values = store.get();
        long share = Math.max(MOST_BYTES / THREADS, Math.min(MOST_BYTES, bytes));
        Runnable start = () -> log.readValues(() -> {
            List<Reply> complete = complete(replies, values);
            return () -> {
                runningBytes -= share;
                receiver.accept(complete);
                startNext();
            };
        });
        waiting.add(new Reading(share, start));
        startNext();
    }

    private void startNext() {
        while (!waiting.isEmpty() && runningBytes + waiting.element().bytes <= MOST_BYTES) {
            Reading next = waiting.remove();
            runningBytes += next.bytes;
            next.start.run();
        }
    }

    private static @Nullable List<Reply> complete(List<PendingReply> replies, ValueStore values) {
        try {
            return replies.stream()
                    .map(reply -> reply.apply(entry -> whole(entry, values)))
                    .toList();
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot read an entry from disk; closing the connection that has asked for it: " + e);
            return null;
        }
    }

    private static FoundEntry whole(FoundEntry entry, ValueStore values) {
        FoundEntry.Stored stored = entry.stored();
        return stored == null ? entry : new FoundEntry(entry.entryId(), entry.typeId(), values.read(stored.id()));
    }
}
