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
 * Limits the total memory that the connections of a space use for partly received requests and unread replies. Above
 * the limit, this class closes connections of the peer that uses the most memory. It closes stalled connections first
 * and then the newest ones, so that the older connections can finish their transfers. The affected clients reconnect.
 * Confined to the event loop.
 */
final class ConnectionBufferLimiter {

    /** Smaller backlogs are not counted, because the connection limit already bounds their total. */
    private static final int MIN_COUNTED_BYTES = 8 << 10;

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A connection whose buffers count towards the limit. */
    interface BufferedConnection {
        /** Returns the number of buffered bytes; see {@link #heldBy}. */
        long heldBytes();

        /** Returns the peer's member name, or its address if it has none. */
        String who();

        /** Closes the connection. */
        void drop(String reason);
    }

    private record Backlog(String who, long bytes, long sinceNanos) {}

    private final long maxBytes;
    private final LongSupplier nanos;

    /** In insertion order, oldest first. */
    private final Map<BufferedConnection, Backlog> all = new LinkedHashMap<>();

    private long totalBytes;

    ConnectionBufferLimiter(long maxBytes, LongSupplier nanos) {
        this.maxBytes = maxBytes;
        this.nanos = nanos;
    }

    /** Returns the member name of a connection's peer, or its address if it has none. */
    static String who(Channel channel) {
        Member member = channel.attr(ConnectionAuthenticator.MEMBER).get();
        return member != null
                ? member.name()
                : channel.remoteAddress() instanceof InetSocketAddress remote
                        ? remote.getAddress().getHostAddress()
                        : "";
    }

    /** Returns the number of bytes that a connection buffers, or 0 if that is less than {@link #MIN_COUNTED_BYTES}. */
    static long heldBy(Channel channel, FrameBuffer received) {
        if (!channel.isOpen()) {
            return 0;
        }
        long unsent = channel.isWritable()
                ? channel.config().getWriteBufferHighWaterMark() - channel.bytesBeforeUnwritable()
                : channel.config().getWriteBufferLowWaterMark() + channel.bytesBeforeWritable();
        long held = received.size() + unsent;
        return held < MIN_COUNTED_BYTES ? 0 : held;
    }

    /** Records a connection's current buffer size and closes connections if the total exceeds the limit. */
    void update(BufferedConnection connection) {
        measure(connection);
        if (totalBytes > maxBytes) {
            List.copyOf(all.keySet()).forEach(this::measure); // there is no notification when replies have been sent
            while (totalBytes > maxBytes && all.size() > 1) {
                BufferedConnection dropped = selectVictim();
                forget(dropped);
                dropped.drop("too much memory is used for unread replies and partly received requests");
            }
        }
    }

    private void measure(BufferedConnection connection) {
        long bytes = connection.heldBytes();
        if (bytes == 0) {
            forget(connection);
            return;
        }
        Backlog before = all.get(connection);
        all.put(
                connection,
                before == null
                        ? new Backlog(connection.who(), bytes, nanos.getAsLong())
                        : new Backlog(before.who, bytes, before.sinceNanos));
        totalBytes += bytes - (before == null ? 0 : before.bytes);
    }

    private BufferedConnection selectVictim() {
        Map<String, Long> sums = new HashMap<>();
        all.values().forEach(backlog -> sums.merge(backlog.who, backlog.bytes, Long::sum));
        String most =
                Collections.max(sums.entrySet(), Map.Entry.comparingByValue()).getKey();
        List<Map.Entry<BufferedConnection, Backlog>> backlogs = all.entrySet().stream()
                .filter(each -> each.getValue().who.equals(most))
                .toList();
        boolean hasStalled = nanos.getAsLong() - backlogs.get(0).getValue().sinceNanos > STALLED_NANOS;
        return backlogs.get(hasStalled ? 0 : backlogs.size() - 1).getKey();
    }

    /** Stops tracking a closed connection. */
    void forget(BufferedConnection connection) {
        Backlog before = all.remove(connection);
        totalBytes -= before == null ? 0 : before.bytes;
    }
}
