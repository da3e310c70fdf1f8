package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A simulated TCP connection: two ordered byte streams whose data can be delayed, fragmented or cut off in the middle.
 */
final class SimulatedConnection {
    private static final int LATENCY_MICROS = 200;

    private final SimulationKernel kernel;
    private final Stream toServer = new Stream();
    private final Stream toClient = new Stream();
    private final Endpoint client;
    private @Nullable Endpoint server;
    private boolean cut;
    private long distanceMicros;

    /** One end of a connection. */
    interface Endpoint {
        void received(byte[] bytes);

        /** Called when the other end has closed the connection or is unreachable. */
        void disconnected();

        /** Called when the space has confirmed on this connection that a session is closed. */
        default void sessionClosed() {}
    }

    private final class Stream {
        private final Deque<byte[]> segments = new ArrayDeque<>();
        private long nextNanos;
        private boolean ended;

        void send(byte[] bytes, boolean towardsServer) {
            if (ended || cut) {
                return;
            }
            segments.add(bytes);
            nextNanos =
                    Math.max(nextNanos, kernel.nowNanos() + (distanceMicros + kernel.around(LATENCY_MICROS)) * 1000);
            kernel.atNanos(nextNanos, () -> deliver(towardsServer));
        }

        private void deliver(boolean towardsServer) {
            byte[] segment = segments.poll();
            Endpoint end = towardsServer ? server : client;
            if (segment != null && end != null && !ended) {
                if (segment.length > 1 && kernel.percent(10)) { // Deliver the data in two fragments.
                    int first = 1 + kernel.below(segment.length - 1);
                    end.received(Arrays.copyOf(segment, first));
                    if (!ended) {
                        end.received(Arrays.copyOfRange(segment, first, segment.length));
                    }
                } else {
                    end.received(segment);
                }
            }
        }

        /** Delivers a random prefix of the data in flight, and later notifies the receiver of the disconnect. */
        void breakOff(boolean towardsServer) {
            if (ended) {
                return;
            }
            long nanos = nextNanos;
            kernel.atNanos(Math.max(nanos, kernel.nowNanos() + kernel.around(LATENCY_MICROS) * 1000), () -> {
                Endpoint end = towardsServer ? server : client;
                if (!ended && end != null) {
                    ended = true;
                    end.disconnected();
                }
            });
            int arriving = kernel.below(segments.size() + 1);
            while (segments.size() > arriving) {
                byte[] last = segments.removeLast();
                if (segments.size() == arriving && kernel.percent(50)) {
                    segments.add(Arrays.copyOf(last, 1 + kernel.below(last.length)));
                    break;
                }
            }
        }
    }

    SimulatedConnection(SimulationKernel kernel, Endpoint client) {
        this.kernel = kernel;
        this.client = client;
    }

    void server(Endpoint end) {
        server = end;
    }

    void sendToServer(byte[] bytes) {
        toServer.send(bytes, true);
    }

    void sendToClient(byte[] bytes) {
        toClient.send(bytes, false);
    }

    /** Adds the given time to every later round trip. */
    void setRoundTrip(long millis) {
        distanceMicros = millis * 1000 / 2;
    }

    /** Delays data in both directions for the given time. */
    void stall(long millis) {
        long until = kernel.nowNanos() + millis * 1_000_000;
        toServer.nextNanos = Math.max(toServer.nextNanos, until);
        toClient.nextNanos = Math.max(toClient.nextNanos, until);
    }

    /** Breaks the connection. Each end notices after its own delay. */
    void cut() {
        if (!cut) {
            toServer.breakOff(true);
            toClient.breakOff(false);
            cut = true;
        }
    }

    /**
     * Called when the client dies or closes the connection. The client receives nothing more, and the server is
     * notified.
     */
    void closeByClient() {
        toClient.ended = true;
        toServer.breakOff(true);
        cut = true;
    }

    /** Called when the server closes the connection. The client first receives the data that was already sent. */
    void closeByServer() {
        toServer.ended = true;
        long nanos = toClient.nextNanos;
        kernel.atNanos(Math.max(nanos, kernel.nowNanos() + kernel.around(LATENCY_MICROS) * 1000), () -> {
            if (!toClient.ended) {
                toClient.ended = true;
                client.disconnected();
            }
        });
        cut = true;
    }

    /** Notifies the client's end that the space has confirmed that its session is closed. */
    void sessionClosed() {
        client.sessionClosed();
    }
}
