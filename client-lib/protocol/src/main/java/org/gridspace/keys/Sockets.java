package org.gridspace.keys;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.gridspace.common.DaemonThreads;

/** Accepts and closes connections for servers that use blocking sockets. */
public final class Sockets {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private Sockets() {}

    /**
     * Passes each accepted connection to the receiver until the server socket is closed. The receiver must close the
     * connections.
     */
    public static void acceptAll(ServerSocket listening, Consumer<Socket> receiver) {
        while (!listening.isClosed()) {
            try {
                receiver.accept(listening.accept());
            } catch (IOException e) {
                System.getLogger(Sockets.class.getName()).log(Logger.Level.TRACE, "cannot accept a connection", e);
                LockSupport.parkNanos(PAUSE_NANOS); // for example, too many open files
            }
        }
    }

    /**
     * Accepts connections on a new thread, and closes those that the identity {@linkplain Identity#excludes excludes}.
     * Returns the action that closes the server socket and waits until its port is free.
     */
    public static Runnable acceptAdmitted(
            String threadName, ServerSocket listening, Identity identity, Consumer<Socket> receiver) {
        var ended = new CompletableFuture<Boolean>();
        Thread thread = DaemonThreads.start(threadName, () -> {
            try {
                acceptAll(listening, socket -> {
                    if (identity.excludes(socket.getLocalSocketAddress(), socket.getRemoteSocketAddress())) {
                        closeQuietly(socket);
                    } else {
                        receiver.accept(socket);
                    }
                });
            } finally {
                ended.complete(true);
            }
        });
        return () -> {
            closeQuietly(listening);
            LockSupport.unpark(thread);
            ended.join();
        };
    }

    /** Closes a socket and only logs a failure. */
    public static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            System.getLogger(Sockets.class.getName()).log(Logger.Level.DEBUG, "cannot close a socket", e);
        }
    }
}
