package org.gridspace.cli.doctor;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.cli.node.Node;
import org.gridspace.cli.node.NodeAdminChannel;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.discovery.DefaultAddress;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.Os;
import org.gridspace.disk.UserFolder;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxConfig;
import org.gridspace.worker.sandbox.SandboxLevel;

/** Checks Java, the disks, the address, the node and the sandbox of this machine. Stateless. */
public final class MachineChecks {
    private static final long MIN_FREE_MIB = 100;
    private static final long LOW_FREE_MIB = 1_024;

    /** The time that a node may need to verify its status with silent trackers. */
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(20);

    private MachineChecks() {}

    /**
     * Runs the checks and reports each result as soon as it is known.
     *
     * @param policy the policy with which the sandbox is tested if no node reports its own
     * @param settings returns the settings in a node's settings file
     */
    public static void run(
            Path policy, Function<Path, Node.Settings> settings, Duration timeout, Consumer<Finding> report) {
        report.accept(java());
        report.accept(disk(UserFolder.gridspaceDirectory(), "set " + UserFolder.VARIABLE));
        report.accept(disk(UserFolder.cache(), "set XDG_CACHE_HOME"));
        report.accept(disk(Path.of(System.getProperty("java.io.tmpdir")), "set the property java.io.tmpdir"));
        report.accept(address());
        Map<String, String> node = node(settings, timeout, report);
        String level = node.get("sandbox");
        report.accept(level == null ? sandbox(policy) : sandbox(level, node.getOrDefault("missing", "")));
    }

    private static Finding java() {
        String found = "Java " + Runtime.version() + " in " + System.getProperty("java.home");
        return ModuleLayer.boot().findModule("jdk.compiler").isPresent()
                ? Check.ok("java", found)
                : Check.warning(
                        "java",
                        found + " has no compiler, so `gridspace run` cannot run source files",
                        "install a JDK, and set JAVA_HOME");
    }

    /** Checks a directory, or the nearest one above it if it has not been created yet. */
    static Finding disk(Path directory, String setting) {
        Path existing = Stream.iterate(directory.toAbsolutePath(), path -> path != null, Path::getParent)
                .filter(Files::exists)
                .findFirst()
                .orElse(directory);
        String elsewhere = elsewhere(setting);
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            return Check.problem(
                    "disk",
                    "cannot create files in " + directory,
                    "make " + existing + " a directory that this user may write to" + elsewhere);
        }
        try {
            return freeSpace(directory, Os.usableBytes(existing) >> 20, elsewhere);
        } catch (IOException e) {
            return Check.problem("disk", FailureReport.of(e).line(), "repair the file system" + elsewhere);
        }
    }

    static String elsewhere(String setting) {
        return ", or " + setting + " to use another directory";
    }

    static Finding freeSpace(Path directory, long freeMib, String alternative) {
        String found = directory + " has " + freeMib + " MiB free";
        String remedy = "free at least " + LOW_FREE_MIB + " MiB on that disk" + alternative;
        if (freeMib < MIN_FREE_MIB) {
            return Check.problem("disk", found, remedy);
        }
        return freeMib < LOW_FREE_MIB ? Check.warning("disk", found, remedy) : Check.ok("disk", found);
    }

    private static Finding address() {
        return DefaultAddress.find()
                .map(address -> Check.ok("address", "this machine's default address is " + address))
                .orElseGet(() -> Check.warning(
                        "address",
                        "this machine has no network address, so it can run only a grid of its own",
                        "connect the machine to a network"));
    }

    /** Reports the problems of the machine's node, and returns its status, which is empty if it is unknown. */
    private static Map<String, String> node(
            Function<Path, Node.Settings> settings, Duration timeout, Consumer<Finding> report) {
        Optional<NodeFiles> files = NodeCard.running().stream().findFirst().map(NodeFiles::new);
        if (files.isEmpty()) {
            report.accept(Check.skipped("node", "no node is running", "to start one, run `gridspace node`"));
            for (Path home : NodeCard.homes()) {
                NodeDataCheck.ofSettings(settings.apply(new NodeFiles(home).settings()), isOwn(home))
                        .ifPresent(report);
            }
            return Map.of();
        }
        String log = "see the log " + files.get().log();
        try {
            List<Map<String, String>> nodes = NodeAdminChannel.order(files.get(), "status", NODE_TIMEOUT.plus(timeout));
            for (Map<String, String> node : nodes) {
                nodeFindings(node).forEach(report);
                String data = node.get("data");
                if (data != null) {
                    report.accept(
                            NodeDataCheck.of(Path.of(data), isOwn(files.get().home())));
                }
            }
            return nodes.get(0);
        } catch (AccessDeniedException e) {
            report.accept(Check.warning(
                    "node",
                    "this user may not ask the node in " + files.get().home() + " for its status",
                    "run `sudo adduser $USER gridspace`, and log in again"));
        } catch (IOException e) {
            report.accept(Check.problem(
                    "node", "the node does not respond: " + e.getMessage(), "restart the node, and " + log));
        }
        return Map.of();
    }

    private static boolean isOwn(Path home) {
        return home.equals(UserFolder.gridspaceDirectory());
    }

    private static List<Finding> nodeFindings(Map<String, String> node) {
        String remedy = "fix any problem with the ports below; otherwise check the settings " + node.get("settings")
                + " and the log " + node.get("log");
        if (!node.containsKey("pid")) {
            return List.of(Check.problem("node", "the node of an additional grid does not respond", remedy));
        } else if (node.containsKey("problems")) {
            return node.get("problems")
                    .lines()
                    .map(problem -> Check.problem("node", problem, remedy))
                    .toList();
        }
        String found = node.get("name") + " is " + node.get("state") + " at " + node.get("address");
        String worker = node.getOrDefault("worker", "");
        return List.of(
                worker.startsWith("not accepting")
                        ? Check.warning(
                                "node",
                                found + ", but its worker is " + worker,
                                "remove that cause if the worker should run tasks; `gridspace node resume` ends a pause")
                        : Check.ok("node", found));
    }

    private static Finding sandbox(Path policy) {
        try (Sandbox sandbox = Sandbox.open(new SandboxConfig(policy, null, 1))) {
            return sandbox(sandbox.level().toString(), String.join("; ", sandbox.missing()));
        } catch (PolicyProblem | IOException | RuntimeException e) {
            return Check.problem(
                    "sandbox",
                    "this machine cannot run tasks: " + FailureReport.of(e).line(),
                    "remove that cause; docs/operations/sandbox.md lists what a sandbox needs");
        }
    }

    static Finding sandbox(String level, String missing) {
        if (!level.equals(SandboxLevel.FULL.toString())) {
            return Check.warning(
                    "sandbox",
                    "tasks run at level " + level + ", at which a worker by default refuses other owners' tasks",
                    missing);
        }
        String found = "tasks run at level " + level;
        return missing.isEmpty() ? Check.ok("sandbox", found) : Check.warning("sandbox", found, missing);
    }
}
