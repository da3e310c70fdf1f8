package org.gridspace.benchmarks.peer;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.process.FreePorts;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;

/**
 * Main class of a process that starts a server and stops it on exit, because the server by itself would outlive the
 * benchmark. The first argument is a text that the server prints once it has its port. The others are its command line,
 * to which the port is appended.
 */
public final class InstalledServer {
    private static final int ATTEMPTS = 5;

    private InstalledServer() {}

    /** Runs the server until standard input is closed. */
    public static void main(String[] args) throws IOException, InterruptedException {
        PrintStream out = System.out;
        for (int i = 0; i < ATTEMPTS; i++) {
            int port = FreePorts.find(1).get(0); // another process may take the port first; then try again
            Process server = start(List.of(args).subList(1, args.length), port);
            var output = new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
            if (output.lines().anyMatch(line -> line.contains(args[0]))) {
                out.println("@ready " + GridNetwork.LOOPBACK + ":" + port);
                out.flush();
                DaemonThreads.start(
                        "gridspace-server-output", () -> output.lines().forEach(out::println));
                waitForParent(server);
                return;
            }
            server.destroyForcibly().waitFor();
        }
        out.println("@failed to start " + args[1]);
    }

    private static Process start(List<String> withoutPort, int port) throws IOException {
        List<String> command = new ArrayList<>(withoutPort);
        command.add(Integer.toString(port));
        Process server = new ProcessBuilder(command).redirectErrorStream(true).start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::destroyForcibly, "gridspace-server-end"));
        return server;
    }

    private static void waitForParent(Process server) throws IOException, InterruptedException {
        while (System.in.read() >= 0) {
            // ignore all input
        }
        server.destroyForcibly().waitFor(); // the parent deletes the server's files next
    }
}
