package org.gridspace.tracker;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gridspace.common.TokenBucket;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the connections of a tracker's port within their {@link TrackerPortLimits}. A connection is <em>pending</em>
 * until it ends or is allowed to stay. Confined to the port's thread.
 */
final class Connections {
    private static final Logger LOG = System.getLogger(Connections.class.getName());
    private static final int MAX_PENDING = 2_048;
    private static final long PENDING_MILLIS = 20_000;
    private static final int LENDER_TOKENS_PER_SECOND = 100;

    /** Enough for all workers of a lender to start at once. */
    private static final int LENDER_BURST_TOKENS = 2_000;

    private final TrackerPortLimits limits;
    private final Set<Connection> pending = new LinkedHashSet<>();
    private final Set<Connection> standing = new LinkedHashSet<>();
    private final Map<String, Integer> countByMember = new HashMap<>();

    /** By the lender's name. A bucket outlives the connections, so that reconnecting does not fill it. */
    private final Map<String, TokenBucket> lenderBuckets = new HashMap<>();

    private long unsentBytes;

    Connections(TrackerPortLimits limits) {
        this.limits = limits;
    }

    /** Adds a new connection. If too many are pending, drops the oldest, so that idle ones cannot lock out others. */
    Connection add(Channel channel) {
        if (pending.size() >= MAX_PENDING) {
            pending.iterator().next().close("too many connections are waiting for their handshakes");
        }
        var connection = new Connection(channel);
        pending.add(connection);
        channel.closeFuture().addListener(closed -> connection.forget());
        return connection;
    }

    /** Returns the number of standing connections. */
    int count() {
        return standing.size();
    }

    /** Returns a copy of the list of all connections. */
    List<Connection> all() {
        List<Connection> all = new ArrayList<>(pending);
        all.addAll(standing);
        return all;
    }

    /** Closes the connections that have been silent for too long. A pause of this process does not count as silence. */
    void closeIdle(long elapsedMillis) {
        for (Connection connection : all()) {
            connection.silentMillis += elapsedMillis;
            if (connection.silentMillis > (standing.contains(connection) ? limits.idleMillis() : PENDING_MILLIS)) {
                connection.close("it sends nothing, or does not read");
            }
        }
    }

    /** Closes the connections whose certificates have been revoked or have expired. */
    void closeUntrusted(MemberCredentials keys) {
        Instant now = keys.now();
        for (Connection connection : all()) {
            Member member = connection.member;
            if (member != null
                    && !member.name().equals(keys.member().name())
                    && (keys.isRevoked(member) || now.isAfter(connection.validUntil))) {
                connection.close("its certificate is no longer valid");
            }
        }
    }

    /** One connection, with the member behind it. */
    final class Connection {
        final Channel channel;
        private final InetAddress address;
        private @Nullable Member member;
        private Instant validUntil = Instant.MAX;
        private long silentMillis;
        private long unsent;

        private Connection(Channel channel) {
            this.channel = channel;
            this.address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        }

        void authenticated(Member caller, Instant certificateEnd) {
            member = caller;
            validUntil = certificateEnd;
        }

        /** Returns the member, or null in a grid without credentials. */
        @Nullable
        Member member() {
            return member;
        }

        boolean isLender() {
            return member != null && member.isLender();
        }

        /** Returns the remote address, which names the member in a secured grid. */
        InetAddress address() {
            return member == null ? address : member.at(address);
        }

        /** Makes this a standing connection, or returns the reason why it may not stay. */
        Optional<String> stay() {
            int total = isLender() ? limits.connections() - limits.connections() / 5 : limits.connections();
            int own = isLender() ? limits.perLender() : limits.perMember();
            if (standing.size() >= total) {
                return Optional.of("the tracker already has " + total + " connections, which is its limit"
                        + (isLender() ? " for admitting lenders" : "") + "; stop some processes, or split the grid");
            } else if (member != null && countByMember.getOrDefault(member.name(), 0) >= own) {
                return Optional.of(member + " already has " + own + " connections to the tracker, which is the limit;"
                        + " stop some of its processes, or give them credentials of their own");
            }
            if (pending.remove(this)) {
                standing.add(this);
                changeCount(1);
                heard();
            }
            return Optional.empty();
        }

        private void changeCount(int change) {
            if (member != null) {
                countByMember.merge(member.name(), change, (count, more) -> count + more == 0 ? null : count + more);
            }
        }

        boolean isPending() {
            return pending.contains(this);
        }

        /** Charges a request to the member, and returns how many nanoseconds it must wait. Only lenders ever wait. */
        long charge(int tokens, long nowNanos) {
            if (member == null || !member.isLender()) {
                return 0;
            }
            return lenderBuckets
                    .computeIfAbsent(
                            member.name(),
                            name -> new TokenBucket(LENDER_TOKENS_PER_SECOND, LENDER_BURST_TOKENS, nowNanos))
                    .take(tokens, nowNanos);
        }

        /** Records that the member has sent a complete message. */
        void heard() {
            silentMillis = 0;
        }

        ChannelFuture send(byte[] bytes) {
            changeUnsent(bytes.length);
            ChannelFuture sent = channel.writeAndFlush(Unpooled.wrappedBuffer(bytes))
                    .addListener(done -> changeUnsent(-bytes.length));
            limitUnsent();
            return sent;
        }

        /** Counts data that is kept for this connection as unsent, or stops counting it if the size is negative. */
        void hold(long bytes) {
            changeUnsent(bytes);
            limitUnsent();
        }

        private void limitUnsent() {
            while (unsentBytes > limits.unsentBytes()) {
                Collections.max(standing, Comparator.comparingLong(connection -> connection.unsent))
                        .close("the tracker holds too much unsent data, and most of it for this connection");
            }
        }

        private void changeUnsent(long bytes) {
            if (standing.contains(this)) {
                long change = Math.max(bytes, -unsent);
                unsent += change;
                unsentBytes += change;
            }
        }

        /** Closes the connection at once. It bypasses TLS, which would first wait for the member to read. */
        void close(String reason) {
            LOG.log(Level.DEBUG, "Closing the connection from {0}: {1}", address(), reason);
            forget();
            var first = channel.pipeline().firstContext();
            if (first == null) {
                channel.close();
            } else {
                first.close();
            }
        }

        private void forget() {
            changeUnsent(-unsent);
            pending.remove(this);
            if (standing.remove(this)) {
                changeCount(-1);
            }
        }
    }
}
