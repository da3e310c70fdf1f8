package org.gridspace.discovery;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the address at which other machines most likely reach this one, when no other machine is known. Reads Linux's
 * routing tables, and sends no packets. Stateless.
 */
public final class DefaultAddress {
    private static final int ROUTE_IS_UP = 0x1;
    private static final int ROUTE_REJECTS = 0x200;

    private DefaultAddress() {}

    private record Route(String card, long metric, long flags) {}

    /**
     * Returns an address of the interface that has the default route or, without such a route, of the first active
     * interface. Prefers IPv4. Returns an empty optional if the machine has only loopback and link-local addresses.
     */
    public static Optional<String> find() {
        List<String> routed = defaultInterfaces(table("route"), table("ipv6_route"));
        try {
            List<NetworkInterface> cards = NetworkInterface.networkInterfaces()
                    .filter(DefaultAddress::isUp)
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .toList();
            return routed.stream()
                    .flatMap(name ->
                            best(cards.stream().filter(card -> card.getName().equals(name))).stream())
                    .findFirst()
                    .or(() -> best(cards.stream()));
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /** Prefers the oldest address of an interface, which Java lists last, to one that was added later. */
    private static Optional<String> best(Stream<NetworkInterface> cards) {
        return cards.flatMap(DefaultAddress::oldestFirst)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .min(Comparator.comparing(address -> !(address instanceof Inet4Address)))
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""));
    }

    private static Stream<InetAddress> oldestFirst(NetworkInterface card) {
        List<InetAddress> addresses = Collections.list(card.getInetAddresses());
        Collections.reverse(addresses);
        return addresses.stream();
    }

    /** Returns the names of the interfaces with a default route: those for IPv4 first, each group by metric. */
    static List<String> defaultInterfaces(List<String> ipv4Table, List<String> ipv6Table) {
        Stream<Route> ipv4 = rows(ipv4Table, 8)
                .filter(row -> row[1].equals("00000000") && row[7].equals("00000000"))
                .map(row -> new Route(row[0], Long.parseLong(row[6]), Long.parseLong(row[3], 16)));
        Stream<Route> ipv6 = rows(ipv6Table, 10)
                .filter(row -> row[1].equals("00"))
                .map(row -> new Route(row[9], Long.parseLong(row[5], 16), Long.parseLong(row[8], 16)));
        return Stream.of(ipv4, ipv6)
                .flatMap(routes -> routes.filter(route -> (route.flags & (ROUTE_IS_UP | ROUTE_REJECTS)) == ROUTE_IS_UP)
                        .sorted(Comparator.comparingLong(Route::metric)))
                .map(Route::card)
                .toList();
    }

    private static Stream<String[]> rows(List<String> table, int columns) {
        return table.stream().map(line -> line.strip().split("\\s+", -1)).filter(row -> row.length >= columns);
    }

    private static List<String> table(String name) {
        try {
            return Files.readAllLines(Path.of("/proc/net", name));
        } catch (IOException e) {
            return List.of(); // not Linux, or a protocol that the kernel lacks
        }
    }

    private static boolean isUp(NetworkInterface card) {
        try {
            return card.isUp();
        } catch (SocketException e) {
            return false;
        }
    }
}
