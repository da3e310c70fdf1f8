package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A connection: two streams of bytes that keep their order, come in pieces and late, and end in the middle. */
final class Link {
    private static final int LATENCY_MICROS = 200;

    private final World world;
    private final Stream toServer = new Stream();
    private final Stream toClient = new Stream();
    private final End client;
    private @Nullable End server;
    private boolean cut;

    /** One side. */
    interface End {
        void received(byte[] bytes);

        /** The other side has hung up, or isn't to be reached. */
        void disconnected();

        /** The space has confirmed the end of a session here. */
        default void sessionClosed() {}
    }

    private final class Stream {
        private final Deque<byte[]> pieces = new ArrayDeque<>();
        private long nextNanos;
        private boolean ended;

        void send(byte[] bytes, boolean towardsServer) {
            if (ended || cut) {
                return;
            }
            pieces.add(bytes);
            nextNanos = Math.max(nextNanos, world.nowNanos() + world.around(LATENCY_MICROS) * 1000);
            world.atNanos(nextNanos, () -> deliver(towardsServer));
        }

        private void deliver(boolean towardsServer) {
            byte[] piece = pieces.poll();
            End end = towardsServer ? server : client;
            if (piece != null && end != null && !ended) {
                if (piece.length > 1 && world.percent(10)) { // in two
                    int first = 1 + world.below(piece.length - 1);
                    end.received(Arrays.copyOf(piece, first));
                    if (!ended) {
                        end.received(Arrays.copyOfRange(piece, first, piece.length));
                    }
                } else {
                    end.received(piece);
                }
            }
        }

        /** A part of what is on its way arrives, then the end is noticed, sooner or later. */
        void breakOff(boolean towardsServer) {
            if (ended) {
                return;
            }
            long nanos = nextNanos;
            world.atNanos(Math.max(nanos, world.nowNanos() + world.around(LATENCY_MICROS) * 1000), () -> {
                End end = towardsServer ? server : client;
                if (!ended && end != null) {
                    ended = true;
                    end.disconnected();
                }
            });
            int arriving = world.below(pieces.size() + 1);
            while (pieces.size() > arriving) {
                byte[] last = pieces.removeLast();
                if (pieces.size() == arriving && world.percent(50)) {
                    pieces.add(Arrays.copyOf(last, 1 + world.below(last.length)));
                    break;
                }
            }
        }
    }

    Link(World world, End client) {
        this.world = world;
        this.client = client;
    }

    void server(End end) {
        server = end;
    }

    void sendToServer(byte[] bytes) {
        toServer.send(bytes, true);
    }

    void sendToClient(byte[] bytes) {
        toClient.send(bytes, false);
    }

    /** Nothing comes through for a while, in either direction. */
    void stall(long millis) {
        long until = world.nowNanos() + millis * 1_000_000;
        toServer.nextNanos = Math.max(toServer.nextNanos, until);
        toClient.nextNanos = Math.max(toClient.nextNanos, until);
    }

    /** The connection breaks; both sides notice, each in its time. */
    void cut() {
        if (!cut) {
            toServer.breakOff(true);
            toClient.breakOff(false);
            cut = true;
        }
    }

    /** The client is gone without a word, or wants no more: it hears nothing from here on, and the server learns of it. */
    void clientLeaves() {
        toClient.ended = true;
        toServer.breakOff(true);
        cut = true;
    }

    /** The server has hung up after what it sent. */
    void serverLeaves() {
        toServer.ended = true;
        long nanos = toClient.nextNanos;
        world.atNanos(Math.max(nanos, world.nowNanos() + world.around(LATENCY_MICROS) * 1000), () -> {
            if (!toClient.ended) {
                toClient.ended = true;
                client.disconnected();
            }
        });
        cut = true;
    }

    /** The space confirms the end of the client's session. */
    void sessionClosed() {
        client.sessionClosed();
    }

    boolean isCut() {
        return cut;
    }
}
