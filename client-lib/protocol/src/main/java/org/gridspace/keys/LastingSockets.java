package org.gridspace.keys;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * A member's sockets that Jini keeps for further calls. It never asks whether they still lead anywhere: after the machine has got another address, all calls
 * would wait on them for the quarter of an hour that TCP tries. Thread-safe.
 */
final class LastingSockets {
    private final Set<Socket> sockets = Collections.newSetFromMap(new WeakHashMap<>());

    synchronized void add(Socket socket) {
        sockets.add(socket);
    }

    /** Closes those that leave from an address which this machine no longer has. */
    void dropStranded() {
        List<Socket> all;
        synchronized (this) {
            all = List.copyOf(sockets);
        }
        all.stream()
                .filter(socket -> !socket.isClosed() && isGone(socket.getLocalAddress()))
                .forEach(Sockets::drop);
    }

    private static boolean isGone(InetAddress own) {
        try {
            return !own.isLoopbackAddress() && NetworkInterface.getByInetAddress(own) == null;
        } catch (SocketException e) {
            return false;
        }
    }
}
