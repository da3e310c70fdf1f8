package org.gridspace.cli.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import org.gridspace.discovery.DefaultAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.vocabulary.HostPort;

/** Finds the local address at which other machines can reach this one. Sends no packets. Stateless. */
final class LocalAddressFinder {
    private LocalAddressFinder() {}

    /**
     * Returns the source address of the route to the first of {@code others} that has a route, or empty if none has.
     */
    static Optional<String> toward(List<HostPort> others) {
        for (HostPort other : others) {
            try (var socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(other.host(), other.port()));
                if (!socket.getLocalAddress().isAnyLocalAddress()) {
                    return Optional.of(socket.getLocalAddress().getHostAddress());
                }
            } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
                continue; // no route or DNS yet, for example during boot
            }
        }
        return Optional.empty();
    }

    /** Returns the address to use if no other machine is known: the default address, or loopback if there is none. */
    static String usual() {
        return DefaultAddress.find().orElse(GridNetwork.LOOPBACK);
    }

    /** Returns whether a socket can be bound to {@code host}, which is cheaper than listing the interfaces. */
    static boolean isLocal(String host) {
        try {
            new DatagramSocket(new InetSocketAddress(host, 0)).close();
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns whether {@code host} is a non-loopback address of this machine. */
    static boolean isLocalNonLoopback(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }
}
