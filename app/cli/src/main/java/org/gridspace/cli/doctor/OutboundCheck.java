package org.gridspace.cli.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.gridspace.admin.finding.Finding;
import org.gridspace.discovery.PortProbe;
import org.gridspace.vocabulary.HostPort;

/** Checks that this machine can connect to the ports of trackers and hosts. Stateless. */
final class OutboundCheck {
    private static final String NAME = "outbound";
    private static final int MAX_PORTS = 256;

    private OutboundCheck() {}

    /** Returns one finding for each port that fails, and one for each machine with ports that work. */
    static List<Finding> of(List<MemberPort> all, Duration timeout) {
        Set<HostPort> seen = new HashSet<>();
        List<MemberPort> distinct =
                all.stream().filter(port -> seen.add(port.place())).toList();
        List<MemberPort> ports = distinct.stream().limit(MAX_PORTS).toList();
        List<PortProbe> outcomes =
                PortProbe.of(ports.stream().map(MemberPort::place).toList(), timeout);
        List<Finding> findings = new ArrayList<>();
        Map<String, Set<Integer>> open = new TreeMap<>();
        for (int i = 0; i < ports.size(); i++) {
            HostPort place = ports.get(i).place();
            if (outcomes.get(i) == PortProbe.OPEN) {
                open.computeIfAbsent(place.host(), host -> new TreeSet<>()).add(place.port());
            } else {
                findings.add(failure(ports.get(i), outcomes.get(i)));
            }
        }
        open.forEach((host, numbers) ->
                findings.add(Check.ok(NAME, "this machine reaches " + host + " on TCP " + list(numbers))));
        if (distinct.size() > ports.size()) {
            findings.add(Check.skipped(NAME, (distinct.size() - ports.size()) + " more ports were not checked", ""));
        }
        return findings;
    }

    static String list(Set<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static Finding failure(MemberPort port, PortProbe outcome) {
        String what = port.place() + " (" + port.purpose() + ")";
        String host = port.place().host();
        if (outcome == PortProbe.REFUSED) {
            return Check.problem(
                    NAME,
                    what + " refuses connections",
                    "check the address, and that the service runs on " + host + " (`gridspace node status` there)"
                            + (MemberPort.isLocal(host) ? "" : "; if it does, " + port.opening()));
        } else if (outcome == PortProbe.SILENT) {
            return Check.problem(
                    NAME,
                    what + " does not respond",
                    "if " + host + " is running, " + port.opening() + "; a firewall on the way may also block it");
        }
        return Check.problem(
                NAME,
                what + " is unreachable",
                "check the address, this machine's network and DNS, and that " + host + " is running; if it is, "
                        + port.opening());
    }
}
