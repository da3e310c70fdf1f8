package org.gridspace.keys;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * A server socket that accepts members only, each with its handshake behind it; without keys a plain one. Handshakes have a thread each: if there are
 * too many the oldest is dropped, so those who say nothing keep nobody out. Thread-safe.
 */
public class DoorSocket extends ServerSocket {
    private static final Logger LOG = System.getLogger(DoorSocket.class.getName());
    private static final int MOST_WAITING = 256;
    private static final int MOST_STAYING = 1_024;
    private static final int LAST_WORDS_MILLIS = 1_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final @Nullable Membership keys;
    private final @Nullable KeyDesk desk;
    /** Those whose handshake goes on, the oldest first; guarded by itself. */
    private final Set<Socket> waiting = new LinkedHashSet<>();
    /** Standing lines; guarded by {@link #waiting}. */
    private final Set<Socket> staying = new HashSet<>();

    /** Nothing stands for the end. */
    private final BlockingQueue<Optional<Socket>> admitted = new LinkedBlockingQueue<>();

    private boolean isOpened; // guarded by waiting

    /**
     * Not bound yet.
     *
     * @param desk answers those who come to join or to renew; null if nobody does so here
     */
    public DoorSocket(@Nullable Membership keys, @Nullable KeyDesk desk) throws IOException {
        this.keys = keys;
        this.desk = desk;
    }

    /** One with this process's keys that listens there; port 0 is any. */
    public static DoorSocket at(String host, int port) throws IOException {
        var door = new DoorSocket(Keys.ofProcess(), null);
        try {
            door.bind(new InetSocketAddress(host, port));
            return door;
        } catch (IOException e) {
            door.close();
            throw e;
        }
    }

    @Override
    public Socket accept() throws IOException {
        Membership own = keys;
        if (own == null) {
            return super.accept();
        }
        synchronized (waiting) {
            if (!isOpened) {
                isOpened = true;
                start(() -> listen(own));
            }
        }
        try {
            Optional<Socket> next = admitted.take();
            if (next.isEmpty()) {
                admitted.add(next);
            }
            return next.orElseThrow(() -> new SocketException("Socket closed"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while nobody came");
        }
    }

    private void start(Runnable task) {
        var thread = new Thread(task, "gridspace-door-" + getLocalPort());
        thread.setDaemon(true);
        thread.start();
    }

    private void listen(Membership own) {
        while (!isClosed()) {
            var socket = new MemberSocket();
            try {
                implAccept(socket);
            } catch (IOException | SecurityException e) {
                LOG.log(Level.DEBUG, "nobody was accepted", e);
                LockSupport.parkNanos(PAUSE_NANOS); // as when there are too many open files
                continue;
            }
            synchronized (waiting) {
                if (waiting.size() >= MOST_WAITING) {
                    Socket oldest = waiting.iterator().next();
                    waiting.remove(oldest);
                    Sockets.drop(oldest);
                }
                waiting.add(socket);
            }
            start(() -> receive(own, socket));
        }
    }

    private void receive(Membership own, MemberSocket socket) {
        Knock.Purpose purpose = null;
        try {
            purpose = greet(own, socket);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a handshake with " + socket.getRemoteSocketAddress() + " has failed", e);
        } finally {
            synchronized (waiting) {
                boolean isIn = waiting.remove(socket) && !isClosed();
                if (isIn && purpose == Knock.Purpose.ENTER) {
                    admitted.add(Optional.of(socket));
                } else if (isIn && purpose == Knock.Purpose.STAY && staying.size() < MOST_STAYING) {
                    staying.add(socket);
                } else {
                    Sockets.drop(socket);
                }
            }
        }
        if (purpose == Knock.Purpose.STAY) {
            stay(own, socket);
        }
    }

    /** Answers each further knock, until the member is silent, revoked or gone. */
    private void stay(Membership own, MemberSocket socket) {
        try (socket) {
            socket.setSoTimeout(StandingLine.SILENT_MILLIS);
            while (true) {
                Knock knock = Knock.read(socket.frame(Knock.MOST_BYTES));
                if (desk != null) {
                    desk.tend();
                    desk.saw(Objects.requireNonNull(Member.behind(socket.getInetAddress())));
                }
                own.refresh();
                socket.getOutputStream()
                        .write(own.welcome(knock, Verdict.Kind.WELCOME, "").frame());
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "a standing line has ended", e);
        } finally {
            synchronized (waiting) {
                staying.remove(socket);
            }
        }
    }

    /** Why it has come; null if it's refused. */
    private Knock.@Nullable Purpose greet(Membership own, MemberSocket socket) throws IOException {
        socket.setSoTimeout(MemberSocket.HANDSHAKE_MILLIS);
        int first = socket.getInputStream().read();
        if (first != Keyless.TLS_FIRST_BYTE) {
            socket.getOutputStream().write(Keyless.answer());
            socket.shutdownOutput();
            socket.setSoTimeout(LAST_WORDS_MILLIS); // to close with bytes unread would take the answer back
            socket.getInputStream().readNBytes(Knock.MOST_BYTES);
            return null;
        }
        if (desk != null) {
            desk.tend();
        }
        SSLSession session = socket.shakeHands(own.context());
        Knock knock = Knock.read(socket.frame(Knock.MOST_BYTES));
        Verdict verdict;
        try {
            verdict = own.welcome(knock, Verdict.Kind.WELCOME, serve(own, socket, session, knock));
        } catch (NotAdmitted e) {
            verdict = Verdict.refused(e);
        }
        socket.getOutputStream().write(verdict.frame());
        socket.setSoTimeout(0);
        return verdict.kind() == Verdict.Kind.WELCOME ? knock.purpose() : null;
    }

    /** What there is to tell a client that isn't refused. */
    private String serve(Membership own, MemberSocket socket, SSLSession session, Knock knock) throws IOException {
        KeyDesk authority = desk;
        if (knock.purpose() == Knock.Purpose.ENTER || knock.purpose() == Knock.Purpose.STAY) {
            Member member = own.admit(session);
            socket.admitted(member, own);
            if (authority != null) {
                authority.saw(member);
            }
            return "";
        } else if (authority == null) {
            throw new NotAdmitted(
                    "the grid's authority isn't here: ask the tracker on the machine where `gridspace keys init` was run");
        } else if (knock.purpose() == Knock.Purpose.JOIN) {
            return Joining.answer(knock, authority, own.now());
        }
        X509Certificate old = Membership.shownIn(session);
        return authority.renew(own.unrevoked(old), old.getPublicKey());
    }

    @Override
    public void close() throws IOException {
        super.close();
        synchronized (waiting) {
            waiting.forEach(Sockets::drop);
            staying.forEach(Sockets::drop);
            admitted.forEach(each -> each.ifPresent(Sockets::drop));
            admitted.add(Optional.empty());
        }
    }
}
