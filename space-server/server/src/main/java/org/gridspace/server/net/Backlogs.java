package org.gridspace.server.net;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.keys.Member;
import org.gridspace.wire.FrameBuffer;

/**
 * Bounds what all connections of a space hold together: requests that haven't all arrived, and replies that nobody has read. Beyond the bound connections
 * of who holds most are closed: those that have stalled, and then the newest, so that the others can finish. Their clients come again. Confined to the event loop.
 */
final class Backlogs {

    /** Less isn't counted: the number of connections bounds it. */
    private static final int LEAST_BYTES = 8 << 10;

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A connection. */
    interface Holder {
        /** See {@link #heldBy}. */
        long heldBytes();

        /** Its member, or its address. */
        String who();

        /** Closes it. */
        void drop(String reason);
    }

    private record Backlog(String who, long bytes, long sinceNanos) {}

    private final long mostBytes;
    private final LongSupplier nanos;

    /** The oldest first. */
    private final Map<Holder, Backlog> all = new LinkedHashMap<>();

    private long totalBytes;

    Backlogs(long mostBytes, LongSupplier nanos) {
        this.mostBytes = mostBytes;
        this.nanos = nanos;
    }

    /** Who is at the other end of a connection. */
    static String who(Channel channel) {
        Member member = channel.attr(Reception.MEMBER).get();
        return member != null
                ? member.name()
                : channel.remoteAddress() instanceof InetSocketAddress remote
                        ? remote.getAddress().getHostAddress()
                        : "";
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
        all.put(
                holder,
                before == null
                        ? new Backlog(holder.who(), bytes, nanos.getAsLong())
                        : new Backlog(before.who, bytes, before.sinceNanos));
        totalBytes += bytes - (before == null ? 0 : before.bytes);
    }

    private Holder nextToGo() {
        Map<String, Long> sums = new HashMap<>();
        all.values().forEach(backlog -> sums.merge(backlog.who, backlog.bytes, Long::sum));
        String most =
                Collections.max(sums.entrySet(), Map.Entry.comparingByValue()).getKey();
        List<Map.Entry<Holder, Backlog>> its = all.entrySet().stream()
                .filter(each -> each.getValue().who.equals(most))
                .toList();
        boolean hasStalled = nanos.getAsLong() - its.get(0).getValue().sinceNanos > STALLED_NANOS;
        return its.get(hasStalled ? 0 : its.size() - 1).getKey();
    }

    /** A connection has ended. */
    void forget(Holder holder) {
        Backlog before = all.remove(holder);
        totalBytes -= before == null ? 0 : before.bytes;
    }
}
