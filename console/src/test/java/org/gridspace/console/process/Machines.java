package org.gridspace.console.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Machines of a test's own, each a network namespace that a process holds; for root. The first one is the switch that the others are plugged into. */
final class Machines implements AutoCloseable {
    private final List<Process> holders = new ArrayList<>();

    /** One more, with no network yet; answers the words that run a command there. */
    List<String> add() throws IOException {
        Process holder =
                new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up && echo && exec cat").start();
        holders.add(holder);
        assertThat(holder.getInputStream().read()).isEqualTo('\n');
        return List.of("nsenter", "--net", "--target", Long.toString(holder.pid()));
    }

    /** Runs shell commands on one. */
    static void on(List<String> machine, String script) throws IOException, InterruptedException {
        var command = new ArrayList<>(machine);
        command.addAll(List.of("sh", "-ec", script));
        Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as("%s: %s", script, said).isZero();
    }

    /** Lays a cable from a bridge of one machine to another, which gets that address. */
    static void plug(List<String> from, String bridge, List<String> to, String address)
            throws IOException, InterruptedException {
        String pid = to.get(to.size() - 1);
        on(
                from,
                "ip link add to%s type veth peer name eth0 netns %s; ip link set to%s master %s up"
                        .formatted(pid, pid, pid, bridge));
        on(to, "ip addr add " + address + "/24 dev eth0; ip link set eth0 up");
    }

    /** Gives a machine a bridge with that address. */
    static void bridge(List<String> machine, String bridge, String address) throws IOException, InterruptedException {
        on(
                machine,
                "ip link add %s type bridge; ip addr add %s/24 dev %s; ip link set %s up"
                        .formatted(bridge, address, bridge, bridge));
    }

    @Override
    public void close() {
        holders.forEach(Process::destroyForcibly);
    }
}
