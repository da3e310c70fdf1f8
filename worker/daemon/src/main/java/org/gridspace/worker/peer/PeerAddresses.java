package org.gridspace.worker.peer;

import java.io.IOException;
import java.math.BigInteger;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Arrays;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that a worker advertises and connects to when it shares the data of one space. Immutable.
 *
 * @param own the address at which the space's other workers reach this worker, or null if there is none
 * @param mayUseLoopback whether this worker and the space both use loopback, so that all workers are on one machine
 * @param mayUseNetwork whether this worker has credentials or may use an insecure network
 */
record PeerAddresses(@Nullable InetAddress own, boolean mayUseLoopback, boolean mayUseNetwork) {
    static final PeerAddresses NONE = new PeerAddresses(null, false, false);

    /** Lower ports belong to the services of the operating system. */
    private static final int MIN_PORT = 1_024;

    private static final int MAX_PORT = 65_535;
    private static final byte[] BROADCAST = {-1, -1, -1, -1};

    /**
     * A worker needs no incoming connections otherwise, so it is often left on loopback although its space is on another
     * machine. With credentials, such a worker uses the address from which it reaches the space.
     */
    static PeerAddresses of(GridNetwork network, SpaceAddress space) throws IOException {
        boolean isMember = network.identity().isMember();
        boolean mayUseNetwork = isMember || network.insecureNetwork();
        InetAddress own = InetAddress.getByName(network.advertisedHost());
        if (!own.isLoopbackAddress()) {
            return new PeerAddresses(own, false, mayUseNetwork);
        }
        InetAddress host = InetAddress.getByName(space.host());
        if (host.isLoopbackAddress()) {
            return new PeerAddresses(own, true, mayUseNetwork);
        }
        return new PeerAddresses(isMember ? sourceAddress(host, space.port()) : null, false, mayUseNetwork);
    }

    private static @Nullable InetAddress sourceAddress(InetAddress host, int port) throws IOException {
        try (var route = new DatagramSocket()) {
            route.connect(new InetSocketAddress(host, port)); // sends nothing
            InetAddress local = route.getLocalAddress();
            return local.isAnyLocalAddress() ? null : local;
        }
    }

    /** Returns whether this worker may connect to an address that another worker has named. */
    boolean mayConnect(InetAddress address, int port) {
        return port >= MIN_PORT
                && port <= MAX_PORT
                && (address.isLoopbackAddress() ? mayUseLoopback : mayUseNetwork)
                && !address.isAnyLocalAddress()
                && !address.isLinkLocalAddress()
                && !address.isMulticastAddress()
                && !Arrays.equals(address.getAddress(), BROADCAST);
    }

    /** Returns whether an address is private, or in a subnet of the network interface that has the local address. */
    static boolean isOnLan(InetAddress remote, InetAddress local) throws SocketException {
        boolean isUniqueLocal = remote instanceof Inet6Address && (remote.getAddress()[0] & 0xfe) == 0xfc;
        if (remote.isLoopbackAddress() || remote.isSiteLocalAddress() || isUniqueLocal) {
            return true;
        }
        NetworkInterface device = NetworkInterface.getByInetAddress(local);
        return device != null
                && device.getInterfaceAddresses().stream()
                        .anyMatch(own -> sharePrefix(own.getAddress(), remote, own.getNetworkPrefixLength()));
    }

    static boolean sharePrefix(InetAddress first, InetAddress second, int prefixBits) {
        byte[] a = first.getAddress();
        byte[] b = second.getAddress();
        return a.length == b.length
                && new BigInteger(1, a).xor(new BigInteger(1, b)).bitLength() <= a.length * Byte.SIZE - prefixBits;
    }
}
