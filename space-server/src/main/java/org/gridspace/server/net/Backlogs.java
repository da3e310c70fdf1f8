package org.gridspace.server.net;

import io.netty.channel.Channel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.wire.FrameBuffer;

/**
 * Bounds what all connections of a space hold together: requests that haven't all arrived, and replies that nobody has read. Beyond the bound those
 * are closed that have stalled, and then the newest, so that the others can finish. Their clients come again. Confined to the event loop.
 */
final class Backlogs {

    /** Less isn't counted: the number of connections bounds it. */
    private static final int LEAST_BYTES = 8 << 10;

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A connection. */
    interface Holder {
        /** See {@link #heldBy}. */
        long heldBytes();

        /** Closes it. */
        void drop(String reason);
    }

    private record Backlog(long bytes, long sinceNanos) {}

    private final long mostBytes;
    private final LongSupplier nanos;

    /** The oldest first. */
    private final Map<Holder, Backlog> all = new LinkedHashMap<>();

    private long totalBytes;

    Backlogs(long mostBytes, LongSupplier nanos) {
        this.mostBytes = mostBytes;
        this.nanos = nanos;
    }

    /** What a connection holds now; 0 if that is little. */
    static long heldBy(Channel channel, FrameBuffer received) {
        if (!channel.isOpen()) {
            return 0;
        }
        long unsent = channel.isWritable()
                ? channel.config().getWriteBufferHighWaterMark() - channel.bytesBeforeUnwritable()
                : channel.config().getWriteBufferLowWaterMark() + channel.bytesBeforeWritable();
        long held = received.size() + unsent;
        return held < LEAST_BYTES ? 0 : held;
    }

    /** A connection may hold more than before, or less. */
    void note(Holder holder) {
        measure(holder);
        if (totalBytes > mostBytes) {
            List.copyOf(all.keySet()).forEach(this::measure); // replies leave without a word
            while (totalBytes > mostBytes && all.size() > 1) {
                Holder dropped = nextToGo();
                forget(dropped);
                dropped.drop("connections hold too much that isn't read, or hasn't all arrived");
            }
        }
    }

    private void measure(Holder holder) {
        long bytes = holder.heldBytes();
        if (bytes == 0) {
            forget(holder);
            return;
        }
        Backlog before = all.get(holder);
        all.put(holder, new Backlog(bytes, before == null ? nanos.getAsLong() : before.sinceNanos));
        totalBytes += bytes - (before == null ? 0 : before.bytes);
    }

    private Holder nextToGo() {
        Map.Entry<Holder, Backlog> oldest = all.entrySet().iterator().next();
        return nanos.getAsLong() - oldest.getValue().sinceNanos > STALLED_NANOS
                ? oldest.getKey()
                : List.copyOf(all.keySet()).get(all.size() - 1);
    }

    /** A connection has ended. */
    void forget(Holder holder) {
        Backlog before = all.remove(holder);
        totalBytes -= before == null ? 0 : before.bytes;
    }
}
