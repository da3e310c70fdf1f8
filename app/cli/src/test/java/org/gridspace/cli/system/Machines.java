package org.gridspace.cli.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Simulates machines for a test, each as a network namespace that a process keeps alive. The first machine acts as the
 * switch to which the others are connected. Requires root.
 */
public final class Machines implements AutoCloseable {
    private final List<Process> holders = new ArrayList<>();

    /** Adds a machine that is not connected yet, and returns the command prefix that runs a command on it. */
    public List<String> add() throws IOException {
        return add(":", "sh");
    }

    /**
     * Adds a machine with private mounts, which the shell script {@code mounting} creates. The script receives
     * {@code word} as {@code $0}.
     */
    public List<String> add(String mounting, String word) throws IOException {
        Process holder = new ProcessBuilder(
                        "unshare",
                        "--net",
                        "--mount",
                        "sh",
                        "-ec",
                        mounting + "\nip link set lo up; echo; exec cat",
                        word)
                .start();
        holders.add(holder);
        if (holder.getInputStream().read() != '\n') {
            throw new IOException("The simulated machine could not be set up: "
                    + new String(holder.getErrorStream().readAllBytes(), UTF_8));
        }
        List<String> mounts = mounting.equals(":") ? List.of() : List.of("--mount");
        return Stream.of(List.of("nsenter", "--net"), mounts, List.of("--target", Long.toString(holder.pid())))
                .flatMap(List::stream)
                .toList();
    }

    /** Puts a machine behind a NAT router. */
    public static void hide(List<String> router, List<String> behind) throws IOException, InterruptedException {
        bridge(router, "home", "192.168.7.1");
        plug(router, "home", behind, "192.168.7.2");
        on(router, """
                echo 1 > /proc/sys/net/ipv4/ip_forward
                nft add table nat
                nft 'add chain nat out { type nat hook postrouting priority 100; }'
                nft add rule nat out oifname eth0 masquerade
                """);
        on(behind, "ip route add default via 192.168.7.1");
    }

    /** Runs a shell script on a machine. */
    public static void on(List<String> machine, String script) throws IOException, InterruptedException {
        var command = new ArrayList<>(machine);
        command.addAll(List.of("sh", "-ec", script));
        Process shell = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as("%s: %s", script, said).isZero();
    }

    /** Connects machine {@code to} to a bridge of machine {@code from} and assigns it the given address. */
    public static void plug(List<String> from, String bridge, List<String> to, String address)
            throws IOException, InterruptedException {
        String pid = to.get(to.size() - 1);
        on(
                from,
                "ip link add to%s type veth peer name eth0 netns %s; ip link set to%s master %s up"
                        .formatted(pid, pid, pid, bridge));
        on(to, "ip addr add " + address + "/24 dev eth0; ip link set eth0 up");
    }

    /** Creates a bridge with the given address on a machine. */
    public static void bridge(List<String> machine, String bridge, String address)
            throws IOException, InterruptedException {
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
