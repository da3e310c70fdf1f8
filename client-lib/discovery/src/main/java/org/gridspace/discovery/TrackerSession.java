package org.gridspace.discovery;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.TrackerFrame.Type;
import org.gridspace.jeri.SilenceLimit;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.RevocationList;
import org.gridspace.keys.Sockets;
import org.gridspace.keys.WatchedSocket;
import org.jspecify.annotations.Nullable;

/**
 * The member's end of its one connection to a Gridspace tracker, which carries liveness checks, Jini calls, queries and
 * subscriptions. The tracker answers every frame, so the {@link WatchedSocket} closes a dead connection. A closed
 * session is never reopened. Uses one daemon thread, which reads. Thread-safe.
 */
final class TrackerSession implements AutoCloseable {
    private static final Logger LOG = System.getLogger(TrackerSession.class.getName());
    private static final TrackerFrame CLOSED = new TrackerFrame(Type.FAILURE, 0, new byte[0]);

    private final WatchedSocket socket;
    private final @Nullable MemberCredentials keys;
    private final OutputStream out; // guarded by itself
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, BlockingQueue<TrackerFrame>> requests = new ConcurrentHashMap<>();
    private final Map<Integer, Receiver> subscriptions = new ConcurrentHashMap<>();
    private volatile long connections;
    private RevocationList offered = RevocationList.EMPTY; // confined to the reading thread

    /** Receives the records of one subscription on the reading thread. It must not block. */
    interface Receiver {
        /** Receives the first set of records, and then each change. */
        void changed(List<UUID> removed, List<FoundMember> records) throws ProtocolException;

        /** Reports that the tracker has refused or ended the subscription. */
        void refused(String reason);
    }

    /**
     * Takes over a socket on which discovery has just opened a session.
     *
     * @param connections the number of connections that the tracker has reported
     */
    TrackerSession(WatchedSocket socket, @Nullable MemberCredentials keys, long connections) throws IOException {
        this.socket = socket;
        this.keys = keys;
        this.connections = connections;
        socket.setSoTimeout(0);
        socket.watch();
        out = socket.getOutputStream();
    }

    /** Starts reading. The listener runs once, when the session has ended for any reason. */
    void start(Runnable onEnd) {
        DaemonThreads.start("gridspace-tracker-session", () -> {
            try {
                var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
                while (true) {
                    receive(TrackerFrame.read(in));
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The connection to a tracker has ended", e);
            } finally {
                close();
                requests.values().forEach(request -> request.offer(CLOSED));
                onEnd.run();
            }
        });
    }

    private void receive(TrackerFrame frame) throws ProtocolException {
        var body = new FrameBody.Reader(frame.body());
        BlockingQueue<TrackerFrame> request = requests.remove(frame.id());
        Receiver receiver = subscriptions.get(frame.id());
        if (request != null) {
            request.offer(frame);
        } else if (frame.type() == Type.PONG) {
            connections = body.number();
            if (keys != null) {
                keys.updateRevocationList(body.text());
                offerRevocations(keys, body.number());
            }
        } else if (receiver != null && frame.type() == Type.CHANGES) {
            receiver.changed(body.ids(), body.members());
        } else if (receiver != null && frame.type() == Type.FAILURE) {
            subscriptions.remove(frame.id());
            receiver.refused(body.text());
        }
    }

    /** Sends this member's revocation list once if the tracker may lack some of it, as after a restore from a backup. */
    private void offerRevocations(MemberCredentials own, long versionOfTracker) {
        RevocationList list = own.revoked();
        if (!list.equals(offered) && (list.number() > versionOfTracker || !list.isUnified())) {
            offered = list;
            byte[] body = new FrameBody.Writer().text(list.text()).bytes();
            if (body.length <= TrackerFrame.MAX_SMALL_BYTES || !own.member().isLender()) {
                send(Type.REVOCATIONS, nextId(), body);
            }
        }
    }

    /** Returns the number of connections that the tracker last reported. */
    long connections() {
        return connections;
    }

    boolean isOpen() {
        return !socket.isClosed();
    }

    /** Asks for a sign of life and for a newer revocation list, without waiting for them. */
    void ping() {
        long revocations = keys == null ? 0 : keys.revoked().number();
        send(Type.PING, 0, new FrameBody.Writer().number(revocations).bytes());
    }

    /**
     * Returns the records that a topic selects.
     *
     * @throws IOException if the session ends, the tracker refuses the query, or the thread is interrupted
     */
    List<FoundMember> query(String topic, Map<String, String> parameters) throws IOException {
        return new FrameBody.Reader(request(Type.QUERY, question(topic, parameters))).members();
    }

    private static byte[] question(String topic, Map<String, String> parameters) {
        return new FrameBody.Writer()
                .text(topic)
                .pairs(FrameBody.checkParameters(parameters))
                .bytes();
    }

    /** Sends a request and waits for the body of its reply. */
    byte[] request(Type type, byte[] body) throws IOException {
        int id = nextId();
        BlockingQueue<TrackerFrame> replies = new ArrayBlockingQueue<>(1);
        requests.put(id, replies);
        try {
            send(type, id, body);
            if (!isOpen()) {
                replies.offer(CLOSED);
            }
            TrackerFrame reply = replies.poll(SilenceLimit.SLOW_CALLS.millis(), TimeUnit.MILLISECONDS);
            if (reply == null) {
                throw new SocketTimeoutException("the tracker is connected, but has not answered a request");
            } else if (reply.id() != id) {
                throw new SocketException("the connection to the tracker has ended");
            } else if (reply.type() != Type.REPLY) {
                throw new IOException("the tracker refused a request: " + new FrameBody.Reader(reply.body()).text());
            }
            return reply.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a tracker");
        } finally {
            requests.remove(id);
        }
    }

    /** Starts a subscription and returns its ID. */
    int subscribe(String topic, Map<String, String> parameters, Receiver receiver) {
        int id = nextId();
        subscriptions.put(id, receiver);
        send(Type.SUBSCRIBE, id, question(topic, parameters));
        return id;
    }

    void update(int subscription, Map<String, String> parameters) {
        send(Type.UPDATE, subscription, new FrameBody.Writer().pairs(parameters).bytes());
    }

    void unsubscribe(int subscription) {
        subscriptions.remove(subscription);
        send(Type.UNSUBSCRIBE, subscription, new byte[0]);
    }

    /** Returns an unused ID other than 0, which belongs to pings. */
    private int nextId() {
        int id = lastId.incrementAndGet();
        return id == 0 || subscriptions.containsKey(id) ? nextId() : id;
    }

    /** Sends a frame, or ends the session if that fails. */
    private void send(Type type, int id, byte[] body) {
        byte[] bytes = new TrackerFrame(type, id, body).bytes();
        try {
            synchronized (out) {
                out.write(bytes);
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "Cannot write to a tracker; closing the connection", e);
            close();
        }
    }

    @Override
    public void close() {
        Sockets.closeQuietly(socket);
    }
}
