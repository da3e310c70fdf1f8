package org.gridspace.cli.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.admin.finding.Finding;
import org.gridspace.discovery.RemoteCheck;
import org.gridspace.keys.ServicePort;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.HostPort;

/** Checks that another machine can connect to the ports of this one, by asking it to try. Stateless. */
final class InboundCheck {
    static final String NAME = "inbound";

    private InboundCheck() {}

    /**
     * Runs the check.
     *
     * @param other the name of the machine that offers {@code check}
     * @param own the ports of the members on this machine; if there are none, the default ports are opened briefly
     */
    static List<Finding> of(RemoteCheck check, String other, List<MemberPort> own) throws IOException {
        String source = check.callerAddress();
        if (!MemberPort.isLocal(source)) {
            String found = other + " sees this machine as " + source + ", behind NAT";
            return List.of(
                    own.stream().anyMatch(MemberPort::isNeeded)
                            ? Check.problem(
                                    NAME,
                                    found + ", but this machine publishes its private address",
                                    "use a relay (the node setting `relay`), or serve from a reachable machine")
                            : Check.ok(NAME, found + "; nothing here needs incoming connections"));
        } else if (own.isEmpty()) {
            return defaultPorts(check, other, source);
        }
        Set<Integer> seen = new HashSet<>();
        List<MemberPort> ports = own.stream()
                .filter(port -> port.isAt(source) && port.place().port() >= RemoteCheck.MIN_PORT)
                .filter(port -> seen.add(port.place().port()))
                .toList();
        if (ports.isEmpty()) {
            return List.of(Check.warning(
                    NAME,
                    "the services listen on " + own.get(0).place().host() + ", but " + other + " sees this machine as "
                            + source + ", so their ports were not checked",
                    "if other machines cannot reach them, set `host = " + source + "`"));
        }
        boolean serves = own.stream().anyMatch(port -> !port.purpose().equals("gossip") && !port.isForUploads());
        return whileOpen(
                ports.stream().filter(MemberPort::isForUploads).toList(), () -> probe(check, other, ports, serves));
    }

    private static List<Finding> defaultPorts(RemoteCheck check, String other, String address) throws IOException {
        List<MemberPort> ports = Arrays.stream(ServicePort.values())
                .map(service -> new MemberPort(
                        new HostPort(address, service.number()),
                        service == ServicePort.CHUNKS ? MemberPort.UPLOADS : "needed by a host",
                        false,
                        true))
                .toList();
        return whileOpen(ports, () -> probe(check, other, ports, false));
    }

    private interface Probe {
        List<Finding> run() throws IOException;
    }

    /** Runs a probe while listening on those of the given ports that no other process has opened. */
    private static List<Finding> whileOpen(List<MemberPort> ports, Probe probe) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (MemberPort port : ports) {
                var socket = new ServerSocket();
                sockets.add(socket);
                try {
                    socket.bind(new InetSocketAddress(
                            port.place().host(), port.place().port()));
                } catch (IOException e) {
                    Sockets.closeQuietly(socket); // the program that has the port will accept the probe
                }
            }
            return probe.run();
        } finally {
            sockets.forEach(Sockets::closeQuietly);
        }
    }

    private static Finding blocked(String other, MemberPort port, boolean serves) {
        String found = other + " cannot connect to " + port.place() + " (" + port.purpose() + ")";
        if (port.isForUploads()) {
            return Check.warning(
                    NAME,
                    found + "; this only costs speed, because they download from the hosts instead",
                    port.opening() + ", or set `upload = none`");
        }
        return serves
                ? Check.problem(NAME, found, port.opening())
                : Check.warning(NAME, found, port.opening() + "; workers and programs also work without it");
    }

    /** A blocked port is a problem only if the machine {@code serves} a tracker or a space. */
    private static List<Finding> probe(RemoteCheck check, String other, List<MemberPort> ports, boolean serves)
            throws IOException {
        List<Finding> findings = new ArrayList<>();
        Set<Integer> open = new TreeSet<>();
        for (int from = 0; from < ports.size(); from += RemoteCheck.MAX_PORTS) {
            List<MemberPort> some = ports.subList(from, Math.min(ports.size(), from + RemoteCheck.MAX_PORTS));
            boolean[] areOpen = check.connectBack(
                    some.stream().mapToInt(port -> port.place().port()).toArray());
            for (int i = 0; i < some.size(); i++) {
                MemberPort port = some.get(i);
                if (areOpen[i]) {
                    open.add(port.place().port());
                } else {
                    findings.add(blocked(other, port, serves));
                }
            }
        }
        if (!open.isEmpty()) {
            findings.add(Check.ok(NAME, other + " reaches this machine on TCP " + OutboundCheck.list(open)));
        }
        return findings;
    }
}
