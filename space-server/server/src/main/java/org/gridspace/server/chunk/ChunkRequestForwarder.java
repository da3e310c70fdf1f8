package org.gridspace.server.chunk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.client.session.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one client connection's requests for chunks of large values to the other hosts of the space. Thread-safe.
 */
final class ChunkRequestForwarder implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ChunkRequestForwarder.class.getName());
    /** Maximum idle time of a reused connection, which is half of the idle timeout of the remote host. */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Supplier<List<Endpoint>> hosts;
    private final UnreachableHosts unreachableHosts;
    private final Connector connector;
    private final LongSupplier nanoTime;
    private final Map<Endpoint, CachedConnection> connections = new HashMap<>();

    private record CachedConnection(ChunkConnection line, long atNanos) {}

    /**
     * Creates a forwarder that connects lazily.
     *
     * @param hosts supplies the addresses of the other hosts
     * @param unreachableHosts tracks which of them are unreachable
     * @param connector connects to a host
     * @param nanoTime a clock like {@link System#nanoTime}
     */
    ChunkRequestForwarder(
            Supplier<List<Endpoint>> hosts,
            UnreachableHosts unreachableHosts,
            Connector connector,
            LongSupplier nanoTime) {
        this.hosts = hosts;
        this.unreachableHosts = unreachableHosts;
        this.connector = connector;
        this.nanoTime = nanoTime;
    }

    /** Opens a chunk connection to a host. */
    @FunctionalInterface
    interface Connector {
        ChunkConnection to(Endpoint place) throws IOException;
    }

    /** A call to be made to another host. */
    @FunctionalInterface
    interface HostCall<T> {
        T to(ChunkConnection host) throws IOException;
    }

    /**
     * The responses of the other hosts.
     *
     * @param unreachable the hosts that could not be reached; they fetch missing chunks later, when a client asks for them
     */
    record Responses<T>(List<T> answers, List<Endpoint> unreachable) {}

    /**
     * Makes a call to every reachable host, and retries it if a cached connection turns out to be broken. A host that
     * refuses the call, for example because its disk is full, is skipped.
     */
    <T> Responses<T> broadcast(HostCall<T> call) {
        return broadcast(call, true, answer -> false);
    }

    /** Like {@link #broadcast}, but without a retry, for calls that are not idempotent. */
    <T> Responses<T> broadcastOnce(HostCall<T> call) {
        return broadcast(call, false, answer -> false);
    }

    /** Like {@link #broadcast}, but stops at the first accepted response, which is then the last one in the result. */
    <T> Responses<T> queryUntil(HostCall<T> call, Predicate<T> isGood) {
        return broadcast(call, true, isGood);
    }

    private synchronized <T> Responses<T> broadcast(HostCall<T> call, boolean mayRepeat, Predicate<T> isEnough) {
        var responses = new Responses<T>(new ArrayList<>(), new ArrayList<>());
        for (Endpoint place : hosts.get()) {
            if (!unreachableHosts.mayTry(place)) {
                responses.unreachable.add(place);
                continue;
            }
            try {
                Optional<T> answer = invoke(place, call, mayRepeat);
                unreachableHosts.markReachable(place);
                answer.ifPresentOrElse(responses.answers::add, () -> responses.unreachable.add(place));
                if (answer.filter(isEnough).isPresent()) {
                    return responses;
                }
            } catch (ChunkConnection.Refused e) {
                unreachableHosts.markReachable(place);
                LOG.log(Level.DEBUG, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                responses.unreachable.add(place);
                if (unreachableHosts.markUnreachable(place)) {
                    LOG.log(
                            Level.INFO,
                            "cannot forward chunk requests to " + place + "; will try again later: " + e.toString());
                }
            }
        }
        return responses;
    }

    /**
     * Makes a call to one host. Returns an empty result if the connection broke and was reopened, but the call must not
     * be repeated.
     */
    private <T> Optional<T> invoke(Endpoint place, HostCall<T> call, boolean mayRepeat) throws IOException {
        ChunkConnection known = known(place);
        if (known != null) {
            try {
                return Optional.of(invoke(place, known, call));
            } catch (ChunkConnection.Refused | SocketTimeoutException e) {
                throw e; // a host that times out would also time out on a new connection
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the chunk connection to " + place + " was lost: " + e.toString());
            }
        }
        ChunkConnection fresh = connector.to(place);
        if (known == null || mayRepeat) {
            return Optional.of(invoke(place, fresh, call));
        }
        connections.put(place, new CachedConnection(fresh, nanoTime.getAsLong()));
        return Optional.empty();
    }

    /** Returns the cached connection to a host, or null if there is none or the host may have closed it as idle. */
    private @Nullable ChunkConnection known(Endpoint place) {
        CachedConnection used = connections.get(place);
        if (used != null && nanoTime.getAsLong() - used.atNanos > MAX_IDLE_NANOS) {
            connections.remove(place);
            used.line.close();
            return null;
        }
        return used == null ? null : used.line;
    }

    private <T> T invoke(Endpoint place, ChunkConnection line, HostCall<T> call) throws IOException {
        boolean isGood = false;
        try {
            T answer = call.to(line);
            isGood = true;
            return answer;
        } catch (ChunkConnection.Refused e) {
            isGood = line.isIdle();
            throw e;
        } finally {
            if (isGood) {
                connections.put(place, new CachedConnection(line, nanoTime.getAsLong()));
            } else {
                connections.remove(place);
                line.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(used -> used.line.close());
        connections.clear();
    }
}
