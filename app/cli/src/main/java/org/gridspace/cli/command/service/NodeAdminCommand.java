package org.gridspace.cli.command.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.node.NodeAdminChannel;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.common.ByteSizes;
import org.gridspace.discovery.NodeCard;
import org.gridspace.worker.WorkerConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of {@code gridspace node status|pause|resume|limit}. Sends an admin command to the running node and prints
 * the resulting status.
 */
abstract class NodeAdminCommand extends BaseCommand {
    private static final Set<String> NUMERIC_FIELDS = Set.of("pid", "members", "slots", "tasks", "done");
    private static final List<String> LIST_FIELDS = List.of("trackers", "problems");
    private static final long DEFAULT_TIMEOUT_MILLIS = 60_000;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            description = "Duration to wait for the node to respond, such as 90s or 5m. Default: 1m.")
    private long timeoutMillis = DEFAULT_TIMEOUT_MILLIS;

    /** Returns the admin command in the form that is sent to the node. */
    abstract String adminCommand();

    /** Throws if the returned statuses show that the admin command was not carried out. */
    void requireDone(List<Map<String, String>> nodes) {
        if (nodes.stream().anyMatch(node -> !node.containsKey("pid"))) {
            throw new CommandFailedException(
                    ExitCode.UNREACHABLE,
                    "this machine's node for an additional grid (joined with --further) does not respond; it will apply"
                            + " the pause and limit settings when it starts");
        }
    }

    /** Returns whether a status field is included in the text output. */
    boolean shows(String field) {
        return Set.of("state", "name", "worker", "slots", "tasks", "limit", "problems")
                .contains(field);
    }

    @Override
    public final Integer call() throws IOException {
        String adminCommand = adminCommand();
        Path home = NodeCard.running().stream()
                .findFirst()
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.UNREACHABLE, "no node is running on this machine; start one with `gridspace node`"));
        List<Map<String, String>> nodes;
        try {
            nodes = NodeAdminChannel.order(new NodeFiles(home), adminCommand, Duration.ofMillis(timeoutMillis));
        } catch (java.nio.file.AccessDeniedException e) {
            throw new CommandFailedException(
                    ExitCode.DENIED,
                    "the node in " + home + " accepts commands only from root and from users in the group gridspace"
                            + "; use sudo, or add your user to that group and log in again",
                    e);
        } catch (IOException e) {
            throw new CommandFailedException(
                    ExitCode.UNREACHABLE,
                    "the node in " + home + " does not respond: " + e.getMessage() + "; check its log, or restart it",
                    e);
        }
        if (output.json()) {
            Map<String, Object> json = json(nodes.get(0));
            json.put(
                    "further",
                    nodes.stream().skip(1).map(NodeAdminCommand::json).toList());
            Json.print(out(), json);
        } else {
            out().println(nodes.stream()
                    .map(this::text)
                    .collect(Collectors.joining(System.lineSeparator().repeat(2))));
        }
        requireDone(nodes);
        return ExitCode.DONE.number();
    }

    private String text(Map<String, String> node) {
        return node.entrySet().stream()
                .filter(field -> shows(field.getKey()))
                .flatMap(field -> field.getValue()
                        .lines()
                        .map(line -> String.format(Locale.ROOT, "%-9s %s", field.getKey(), line)))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    private static Map<String, Object> json(Map<String, String> node) {
        Map<String, Object> json = new LinkedHashMap<>();
        node.forEach((name, value) -> json.put(name, NUMERIC_FIELDS.contains(name) ? Long.valueOf(value) : value));
        LIST_FIELDS.forEach(
                name -> json.put(name, node.getOrDefault(name, "").lines().toList()));
        return json;
    }

    @Command(
            name = "status",
            header = "Show the status of this machine's node.",
            description = "Show the node's grid, trackers, space, worker and files, as well as errors in its"
                    + " settings and the reason why any of its services is not running. The node asks each tracker"
                    + " whether it is listed there.")
    static final class Status extends NodeAdminCommand {
        @Override
        String adminCommand() {
            return "status";
        }

        @Override
        boolean shows(String field) {
            return true;
        }
    }

    @Command(
            name = "pause",
            header = "Pause this machine's node, so that it runs no tasks.",
            description = "Return the node's running tasks to the grid, so that other workers"
                    + " run them, and take no new tasks. The node's space keeps"
                    + " running. The node stays paused after a restart.")
    static final class Pause extends NodeAdminCommand {
        @Override
        String adminCommand() {
            return "pause";
        }

        @Override
        void requireDone(List<Map<String, String>> nodes) {
            super.requireDone(nodes);
            if (nodes.stream().anyMatch(node -> !node.getOrDefault("tasks", "0").equals("0"))) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the node is paused, but some of its tasks have not stopped yet"
                                + "; `gridspace node status` shows how many remain");
            }
        }
    }

    @Command(
            name = "resume",
            header = "Let a paused node run tasks again.",
            description =
                    "Resume taking tasks. The node's settings and any limit set with `gridspace node limit` still apply.")
    static final class Resume extends NodeAdminCommand {
        @Override
        String adminCommand() {
            return "resume";
        }
    }

    @Command(
            name = "limit",
            header = "Limit the resources that tasks may use on this node.",
            description = "Restrict tasks to fewer slots or less memory than the node's"
                    + " settings allow. The limit replaces any previous limit and persists"
                    + " across restarts. Running tasks are restarted.")
    static final class Limit extends NodeAdminCommand {
        @Option(
                names = "--slots",
                paramLabel = "N",
                description = "Maximum number of tasks that run at the same time. Default: the node's slots setting.")
        private @Nullable Integer slots;

        @Option(
                names = "--memory",
                paramLabel = "SIZE",
                description = "Maximum total memory for all tasks, such as 512mb or 2gb; a bare number"
                        + " means bytes. Default: the node's memory setting.")
        private @Nullable String memory;

        @Option(names = "--none", description = "Remove the limit. Default: off.")
        private boolean removeLimit;

        @Override
        String adminCommand() {
            Integer count = slots;
            String size = memory;
            if (removeLimit == (count != null || size != null)) {
                throw UsageErrors.of(
                        "specify --slots N, --memory SIZE or both to set a limit, or only --none to remove it");
            }
            WorkerConfig any = WorkerConfig.draft(Path.of(""));
            return UsageErrors.validate(() -> "limit "
                    + (count == null ? 0 : any.withSlots(count).slots()) + " "
                    + (size == null ? 0 : any.withMemory(ByteSizes.parse(size)).memory()));
        }
    }
}
