package org.gridspace.cli.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.NodeCard;

/** Counts the machines of a grid, each of which may register several services. Stateless. */
final class MachineCount {
    /** A machine. Its name alone is not enough, because machines that were installed from one image share it. */
    private record Machine(String name, String host) {
        static Machine of(MemberInfo service) {
            String endpoint = service.attributes().getOrDefault("peer", service.address());
            return new Machine(
                    service.attributes().getOrDefault(MemberInfo.MACHINE, ""),
                    MemberInfo.hostOf(endpoint.replaceFirst("/.*", "")));
        }

        /** Returns whether this may be another machine, seen without its name or at its loopback address. */
        boolean isViewOf(Machine other) {
            return name.isEmpty()
                    ? !other.name.isEmpty() && host.equals(other.host)
                    : name.equals(other.name) && isLoopback() && !other.isLoopback();
        }

        private boolean isLoopback() {
            return host.equals("127.0.0.1") || host.equals("::1");
        }
    }

    private MachineCount() {}

    /** Returns the number of machines on which the given services run. Nodes that share a machine count separately. */
    static int of(List<MemberInfo> services) {
        Map<Machine, Set<UUID>> nodes = new HashMap<>();
        for (MemberInfo service : services) {
            Set<UUID> nodeIds = nodes.computeIfAbsent(Machine.of(service), machine -> new HashSet<>());
            if (service.attributes().containsKey(NodeCard.ATTRIBUTE)) {
                nodeIds.add(service.id());
            }
        }
        return nodes.entrySet().stream()
                .mapToInt(each -> nodes.keySet().stream().anyMatch(each.getKey()::isViewOf)
                        ? each.getValue().size()
                        : Math.max(1, each.getValue().size()))
                .sum();
    }
}
