package org.gridspace.cli.system.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sandbox's limits under the packaged node, on a real kernel. Later tests change the node's settings. */
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuestLimitsIT {
    private static final String GROUP = "/sys/fs/cgroup/system.slice/gridspace.service";
    private static final String STARTS = "$(grep -c 'Taking tasks from space shop' ~gridspace/node/node.log)";

    private static Guest guest;

    @BeforeAll
    static void install(@TempDir Path folder) throws Exception {
        guest = new Guest(folder);
        guest.boot();
        guest.installNode("slots = 3\nmemory = 4g\n"); // more than the guest has, so that three tasks run at once
        guest.awaitSuccess("[ " + STARTS + " -gt 0 ]");
    }

    @AfterAll
    static void switchOff() throws Exception {
        if (guest != null) {
            guest.close();
        }
    }

    @Test
    @Order(0)
    void node_underItsUnit_runsTasksInAFullSandboxWithAControlGroup() throws Exception {
        assertThat(outcomesOf()).isEmpty();
        assertThat(guest.run("cat ~gridspace/node/node.log")).contains("Sandbox level full");
        assertThat(guest.run("cat " + GROUP + "/gridspace-worker/cgroup.procs").lines())
                .contains(nodeProcess());
    }

    @ParameterizedTest
    @ValueSource(strings = {"scratch", "heap", "native"})
    @Order(1)
    void tasks_fillingMemoryOnAllSlots_failWithTheLimitsName(String kind) throws Exception {
        assertThat(outcomesOf(kind, kind, kind))
                .hasSize(3)
                .allMatch(line -> line.matches(".*exceeded the limit (native-)?memory: .*"));
        assertThat(guest.run("grep '^oom ' " + GROUP + "/memory.events.local"))
                .as("the times that the node's own limit was reached")
                .isEqualTo("oom 0");
    }

    /** The memory that the other programs take stands for a console and consumers. */
    @Test
    @Order(1)
    void tasks_fillingScratchSpaceBesideOtherPrograms_neverExhaustTheMachine() throws Exception {
        guest.run("head -c 400M /dev/zero > /dev/shm/others");
        try {
            assertThat(outcomesOf("scratch", "scratch", "scratch"))
                    .hasSize(3)
                    .allMatch(line -> line.contains("exceeded the limit native-memory: "));
            assertThat(guest.run("dmesg")).doesNotContain("global_oom");
        } finally {
            guest.run("rm /dev/shm/others");
        }
    }

    @Test
    @Order(2)
    void task_startingManyPrograms_leavesProcessesForTheNode() throws Exception {
        guest.run("systemctl set-property --runtime gridspace TasksMax=600");
        restartWorker("echo 'policy = /usr/share/gridspace/policy/programs.policy' >> /etc/gridspace/node.conf");

        assertThat(outcomesOf("processes")).containsExactly("could not start all programs");
        assertThat(Integer.valueOf(guest.run("cat " + GROUP + "/pids.peak"))).isBetween(450, 599);
    }

    /** As in a container, the node and its sandboxes are in one group that has a memory limit. */
    @Test
    @Order(3)
    void tasks_fillingMemoryWithoutADelegatedGroup_areKilledInsteadOfTheNode() throws Exception {
        restartWorker("""
                mkdir /etc/systemd/system/gridspace.service.d
                printf '[Service]\\nDelegate=no\\nMemoryMax=1G\\n' > /etc/systemd/system/gridspace.service.d/plain.conf
                systemctl daemon-reload
                systemctl restart gridspace""");

        assertThat(outcomesOf("scratch", "scratch", "native"))
                .hasSize(3)
                .allMatch(line -> line.contains("out of memory"));
        assertThat(guest.run("ls " + GROUP)).doesNotContain("gridspace-");
    }

    private static void restartWorker(String script) throws InterruptedException {
        String before = guest.run("echo " + STARTS);
        guest.run(script);
        guest.awaitSuccess("[ " + STARTS + " -gt " + before + " ]");
    }

    /** Returns the outcomes of tasks that use up the given resources, after checking that the node is unharmed. */
    private static List<String> outcomesOf(String... resources) throws InterruptedException {
        String node = nodeProcess();
        String[] args = Stream.concat(Stream.of("jini://" + Guest.HOST + "/shop"), Stream.of(resources))
                .toArray(String[]::new);
        List<String> lines = Guest.outcome(guest.startBeside(GreedyProgram.class, args))
                .lines()
                .toList();

        assertThat(nodeProcess()).as("the node's process after %s", lines).isEqualTo(node);
        assertThat(lines).endsWith("the next task ran", "the entry was kept");
        return lines.subList(0, lines.size() - 2);
    }

    private static String nodeProcess() throws InterruptedException {
        return guest.run("systemctl show -P MainPID gridspace");
    }
}
