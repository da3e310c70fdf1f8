package org.gridspace.worker.sandbox;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.common.Sha256;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.ProbeFormat;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.worker.sandbox.TaskNetwork.Reach;
import org.gridspace.worker.sandbox.probe.EscapeTask;
import org.gridspace.worker.sandbox.probe.LimitsTask;

/**
 * Verifies that a sandbox level (a strength of isolation) works on this machine. It starts a real sandbox process and
 * tests what the operating system lets the process reach and what probe tasks can do under the policy. Each level is
 * tested for exactly what it guarantees. Stateless.
 */
final class SandboxProber {
    private static final List<String> PROBES = List.of("EscapeTask", "EscapeTask$Attempt", "LimitsTask");
    private static final String LIMITS = "/proc/self/limits";

    private SandboxProber() {}

    /** Returns a one-line reason why the level does not work, or empty if it works. Does not close the new process. */
    static Optional<String> problem(
            LaunchPlan plan,
            SandboxProcess sandboxProcess,
            SandboxProfile profile,
            TaskNetwork network,
            Path workersFolder)
            throws SandboxProcessDiedException, InterruptedException {
        SandboxLevel level = plan.level();
        try (ServerSocket listener = listener()) {
            if (level.isolated()) {
                List<String> reached = new ArrayList<>(sandboxProcess.examine(listener.getLocalPort()));
                if (network.granted()) {
                    reached.remove(SandboxProcessSettings.NETWORK_REACHED); // granted, unlike UDP and listening
                }
                if (network.reach() == Reach.INSIDE) {
                    reached.removeAll(SandboxProcessSettings.SOCKETS); // they cannot reach the outside
                }
                if (profile.everythingInside()) {
                    reached.removeAll(SandboxProcessSettings.TEMPORARY); // private to the sandbox
                }
                if (profile.runsPrograms()) {
                    reached.removeAll(SandboxProcessSettings.OF_PROGRAMS);
                }
                if (!reached.isEmpty()) {
                    return Optional.of("bubblewrap does not isolate sandbox processes on this machine: "
                            + String.join(", ", reached));
                }
            }
            byte[] jar = jarOfProbes();
            sandboxProcess.loadProbe(Sha256.hexOf(jar), jar);
            if (level == SandboxLevel.PROCESS) {
                return plan.expectedLimits().isEmpty()
                        ? Optional.empty()
                        : checkLimits(sandboxProcess.run(ProbeFormat.task(new LimitsTask())), plan);
            }
            return checkContained(sandboxProcess.run(ProbeFormat.task(
                    new EscapeTask(network.granted() ? 0 : listener.getLocalPort(), workersFolder.toString()))));
        } catch (IOException e) {
            return Optional.of(explain(level, e));
        }
    }

    /** Opens a listener on the IPv4 loopback address, or on the IPv6 one if the machine has no IPv4. */
    private static ServerSocket listener() throws IOException {
        try {
            return new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"));
        } catch (BindException e) {
            return new ServerSocket(0, 8, InetAddress.getByName("::1"));
        }
    }

    private static Optional<String> checkContained(TaskReply reply) throws IOException {
        if (reply instanceof TaskReply.Returned returned
                && Arrays.equals(returned.value(), ProbeFormat.result(EscapeTask.HELD))) {
            return Optional.empty();
        }
        return Optional.of("the probe task did not confirm that the sandbox blocks forbidden actions: " + shown(reply));
    }

    /** Checks that the limits in effect in the sandbox process are the requested ones. */
    private static Optional<String> checkLimits(TaskReply reply, LaunchPlan plan) {
        if (!(reply instanceof TaskReply.Returned returned)) {
            return Optional.of("the probe task could not read " + LIMITS + ": " + shown(reply));
        }
        String limits = new String(returned.value(), StandardCharsets.UTF_8); // the serialized form contains the text
        for (Map.Entry<String, Long> limit : plan.expectedLimits().entrySet()) {
            String line = limit.getKey() + " +" + limit.getValue() + " ";
            if (!Pattern.compile(line).matcher(limits).find()) {
                return Optional.of("the operating system did not apply the limit '" + limit.getKey() + "'");
            }
        }
        return Optional.empty();
    }

    private static String shown(TaskReply reply) {
        if (reply instanceof TaskReply.Threw threw) {
            return "it threw " + threw.className() + ": " + threw.message();
        }
        if (reply instanceof TaskReply.NotLoadable missing) {
            return missing.className() + " cannot be loaded: " + missing.detail();
        }
        return "it returned an unexpected result";
    }

    private static byte[] jarOfProbes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : PROBES) {
                try (InputStream in = EscapeTask.class.getResourceAsStream(name + ".class")) {
                    if (in == null) {
                        throw new IOException("the probe class " + name + " is missing");
                    }
                    zip.putNextEntry(
                            new ZipEntry(EscapeTask.class.getPackageName().replace('.', '/') + "/" + name + ".class"));
                    in.transferTo(zip);
                    zip.closeEntry();
                }
            }
        }
        return bytes.toByteArray();
    }

    /** Returns a one-line reason why a process could not be started or probed. */
    static String explain(SandboxLevel level, IOException e) {
        List<String> output = e.getCause() instanceof SandboxProcessDiedException died ? died.lastOutput() : List.of();
        List<String> lines = output.isEmpty() ? List.of(String.valueOf(e.getMessage())) : output;
        String last = lines.get(lines.size() - 1);
        List<String> options = Stream.concat(JvmOptions.operatorsOptions().stream(), JvmOptions.localOptions().stream())
                .toList();
        return JvmStartDiagnostics.explain(lines, options)
                .orElseGet(() -> level.isolated() ? BubblewrapDiagnostics.explain(last) : last);
    }
}
