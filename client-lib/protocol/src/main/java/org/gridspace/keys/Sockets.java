package org.gridspace.keys;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** What all do that serve with blocking sockets. No state. */
public final class Sockets {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private Sockets() {}

    /** Hands on each who comes, until the server socket is closed. The receiver closes it. */
    public static void acceptAll(ServerSocket listening, Consumer<Socket> receiver) {
        while (!listening.isClosed()) {
            try {
                receiver.accept(listening.accept());
            } catch (IOException e) {
                System.getLogger(Sockets.class.getName()).log(Logger.Level.TRACE, "nobody was accepted", e);
                LockSupport.parkNanos(PAUSE_NANOS); // as when there are too many open files
            }
        }
    }

    /** Closes one, for whoever can do nothing about one that doesn't close. */
    public static void drop(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            System.getLogger(Sockets.class.getName()).log(Logger.Level.DEBUG, "a socket didn't close", e);
        }
    }
}
