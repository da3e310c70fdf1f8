package org.gridspace.benchmarks.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.discovery.GridNetwork;

/** Finds loopback ports for servers that cannot choose their own. Stateless. */
public final class FreePorts {
    private FreePorts() {}

    /** Returns distinct free ports. Another process can still take a port before its server binds it. */
    public static List<Integer> find(int count) throws IOException {
        if (count == 0) {
            return List.of();
        }
        try (var held = new ServerSocket(0, 1, InetAddress.getByName(GridNetwork.LOOPBACK))) {
            return Stream.concat(Stream.of(held.getLocalPort()), find(count - 1).stream())
                    .toList();
        }
    }
}
