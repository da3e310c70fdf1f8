package org.gridspace.keys;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client socket that closes itself when its connection is dead. Jini keeps connections for later calls and has no
 * timeouts, so its calls would otherwise block for the 15 minutes that TCP keeps retrying.
 *
 * <p>While the socket has sent data and received nothing since, it checks every second whether the machine still has
 * its local address, and whether the peer has been silent for too long. It counts checks instead of reading a clock, so
 * a pause of this process does not count as silence. An idle socket costs nothing. Thread-safe.
 */
public final class WatchedSocket extends MemberSocket {
    /** The silence limit for a peer that may take any time to reply. */
    static final long UNLIMITED = Long.MAX_VALUE;

    private static final long CHECK_MILLIS = 1_000;
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    private final @Nullable MemberCredentials keys;
    private final boolean mustServe;
    private final long silenceMillis;
    private final boolean watchesOnConnect;
    private final Object lock = new Object();

    /** False during the handshake, which has its own timeout and takes the streams below TLS. */
    private volatile boolean isWatched;

    private boolean awaitsReply; // this and the following fields are guarded by lock
    private boolean isCheckScheduled;
    private long silentMillis;

    /**
     * Creates an unconnected socket.
     *
     * @param keys the credentials with which the socket authenticates when it connects; null for plain TCP
     * @param mustServe whether the peer must be a tracker or a host
     * @param silenceMillis how long the peer may leave sent data unanswered
     */
    WatchedSocket(@Nullable MemberCredentials keys, boolean mustServe, long silenceMillis) {
        this(keys, mustServe, silenceMillis, true);
    }

    /** Creates an unconnected socket on which the caller performs the handshakes, and then calls {@link #watch}. */
    public WatchedSocket(long silenceMillis) {
        this(null, false, silenceMillis, false);
    }

    private WatchedSocket(
            @Nullable MemberCredentials keys, boolean mustServe, long silenceMillis, boolean watchesOnConnect) {
        this.watchesOnConnect = watchesOnConnect;
        this.keys = keys;
        this.mustServe = mustServe;
        this.silenceMillis = silenceMillis;
    }

    @Override
    public void connect(SocketAddress place, int timeoutMillis) throws IOException {
        if (keys != null) {
            keys.renewal().renewInBackgroundIfDue();
        }
        try {
            super.connect(place, timeoutMillis == 0 ? HANDSHAKE_MILLIS : timeoutMillis);
            if (keys != null) {
                knock(keys, keys.authRequest(""), mustServe, HANDSHAKE_MILLIS);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
        isWatched = watchesOnConnect;
    }

    /** Watches the streams that are obtained from now on. */
    public void watch() {
        isWatched = true;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        OutputStream plain = super.getOutputStream();
        return !isWatched
                ? plain
                : new FilterOutputStream(plain) {
                    @Override
                    public void write(int value) throws IOException {
                        sending();
                        out.write(value);
                    }

                    @Override
                    public void write(byte[] bytes, int from, int length) throws IOException {
                        sending();
                        out.write(bytes, from, length);
                    }
                };
    }

    @Override
    public InputStream getInputStream() throws IOException {
        InputStream plain = super.getInputStream();
        return !isWatched
                ? plain
                : new FilterInputStream(plain) {
                    @Override
                    public int read() throws IOException {
                        return received(in.read());
                    }

                    @Override
                    public int read(byte[] bytes, int from, int length) throws IOException {
                        return received(in.read(bytes, from, length));
                    }
                };
    }

    private void sending() {
        synchronized (lock) {
            awaitsReply = true;
            if (!isCheckScheduled) {
                isCheckScheduled = true;
                LATER.execute(this::check);
            }
        }
    }

    private int received(int result) {
        synchronized (lock) {
            awaitsReply = false;
            silentMillis = 0;
        }
        return result;
    }

    private void check() {
        boolean isOverdue;
        synchronized (lock) {
            isCheckScheduled = awaitsReply && !isClosed();
            if (!isCheckScheduled) {
                return;
            }
            isOverdue = silentMillis >= silenceMillis;
            silentMillis += CHECK_MILLIS;
        }
        if (isOverdue || isGone(getLocalAddress())) {
            Sockets.closeQuietly(this);
        } else {
            LATER.execute(this::check);
        }
    }

    private static boolean isGone(InetAddress localAddress) {
        try {
            return !localAddress.isLoopbackAddress() && NetworkInterface.getByInetAddress(localAddress) == null;
        } catch (SocketException e) {
            return false;
        }
    }
}
