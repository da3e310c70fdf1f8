package org.gridspace.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.NodeCard;
import org.junit.jupiter.api.Test;

class MachineCountTest {
    private final List<MemberInfo> services = new ArrayList<>();

    private void add(String kind, String machine, String host) {
        var attributes = new HashMap<>(Map.of(MemberInfo.MACHINE, machine));
        if (!kind.equals(MemberInfo.TRACKER)) {
            attributes.put("peer", host + ":4170/0123abcd");
        }
        if (kind.equals(MemberInfo.SPACE)) {
            attributes.put(NodeCard.ATTRIBUTE, machine);
        }
        services.add(new MemberInfo(kind, kind, UUID.randomUUID(), host + ":1", attributes));
    }

    private void addNode(String machine, String host) {
        add(MemberInfo.SPACE, machine, host);
        add(MemberInfo.WORKER, machine, host);
    }

    @Test
    void of_threeNodesWithATrackerAndALocalConsole_isThree() {
        addNode("alpha", "10.0.0.1");
        add(MemberInfo.TRACKER, "alpha", "10.0.0.1");
        add(MemberInfo.CONSOLE, "alpha", "127.0.0.1");
        addNode("beta", "10.0.0.2");
        addNode("gamma", "10.0.0.3");
        services.addAll(List.copyOf(services)); // as listed by two trackers

        assertThat(MachineCount.of(services)).isEqualTo(3);
    }

    @Test
    void of_machinesThatShareANameOrAPrivateAddress_countsEach() {
        add(MemberInfo.WORKER, "ubuntu", "10.0.0.1");
        add(MemberInfo.WORKER, "ubuntu", "10.0.0.2");
        add(MemberInfo.WORKER, "laptop", "10.0.0.2");

        assertThat(MachineCount.of(services)).isEqualTo(3);
    }

    @Test
    void of_twoNodesOnOneMachine_countsBoth() {
        addNode("alpha", "127.0.0.1");
        addNode("alpha", "127.0.0.1");

        assertThat(MachineCount.of(services)).isEqualTo(2);
    }
}
