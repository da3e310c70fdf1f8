package org.gridspace.console.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.console.node.Control;
import org.gridspace.console.node.NodeFiles;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.discovery.NodeCard;
import org.gridspace.worker.MachineMemory;
import org.gridspace.worker.WorkerConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gridspace node status|pause|resume|limit}: an order for the node that runs, answered with how it is then. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
abstract class NodeOrderCommand extends GridCommand {
    private static final Set<String> NUMBERS = Set.of("pid", "members", "slots", "tasks", "done");
    private static final List<String> LISTS = List.of("trackers", "problems");
    private static final long USUAL_MILLIS = 60_000;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = Milliseconds.class,
            description = "How long to wait for the node. Default: 1m.")
    private long timeoutMillis = USUAL_MILLIS;

    /** As the node takes it. */
    abstract String order();

    /** Fails if the answers show that the order isn't carried out. */
    void requireDone(List<Map<String, String>> nodes) {
        if (nodes.stream().anyMatch(node -> !node.containsKey("pid"))) {
            throw new CommandFailed(
                    ExitCode.UNREACHABLE,
                    "the node of a further grid doesn't answer; it finds its orders when it starts");
        }
    }

    /** Whether a fact is printed for people. */
    boolean shows(String fact) {
        return Set.of("state", "name", "worker", "slots", "tasks", "limit", "problems")
                .contains(fact);
    }

    @Override
    public final Integer call() throws IOException {
        String order = order();
        Path home = NodeCard.running().stream()
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailed(ExitCode.UNREACHABLE, "no node runs here: `gridspace node` starts one"));
        List<Map<String, String>> nodes;
        try {
            nodes = Control.order(new NodeFiles(home), order, Duration.ofMillis(timeoutMillis));
        } catch (java.nio.file.AccessDeniedException e) {
            throw new CommandFailed(
                    ExitCode.DENIED,
                    "the node in " + home + " takes orders from root and from the users of the group gridspace",
                    e);
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.UNREACHABLE, "the node in " + home + " doesn't answer: " + e.getMessage(), e);
        }
        if (output.json()) {
            Map<String, Object> json = json(nodes.get(0));
            json.put(
                    "further",
                    nodes.stream().skip(1).map(NodeOrderCommand::json).toList());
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
                .filter(fact -> shows(fact.getKey()))
                .flatMap(fact ->
                        fact.getValue().lines().map(line -> String.format(Locale.ROOT, "%-9s %s", fact.getKey(), line)))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    private static Map<String, Object> json(Map<String, String> node) {
        Map<String, Object> json = new LinkedHashMap<>();
        node.forEach((name, value) -> json.put(name, NUMBERS.contains(name) ? Long.valueOf(value) : value));
        LISTS.forEach(name -> json.put(name, node.getOrDefault(name, "").lines().toList()));
        return json;
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            header = "Says how this machine's node is.",
            description = "Also what is wrong with its settings, or keeps a part of it from running.")
    static final class Status extends NodeOrderCommand {
        @Override
        String order() {
            return "status";
        }

        @Override
        boolean shows(String fact) {
            return true;
        }
    }

    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            header = "Makes the node give its tasks back, and take none.",
            description = "Others run them. Its space goes on. It stays paused when it is started again.")
    static final class Pause extends NodeOrderCommand {
        @Override
        String order() {
            return "pause";
        }

        @Override
        void requireDone(List<Map<String, String>> nodes) {
            super.requireDone(nodes);
            if (nodes.stream().anyMatch(node -> !node.getOrDefault("tasks", "0").equals("0"))) {
                throw new CommandFailed(ExitCode.FAILED, "the node is paused, but some of its tasks haven't ended yet");
            }
        }
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            header = "Lets the node take tasks again.",
            description = "As far as its settings allow.")
    static final class Resume extends NodeOrderCommand {
        @Override
        String order() {
            return "resume";
        }
    }

    @Command(
            name = "limit",
            mixinStandardHelpOptions = true,
            header = "Gives tasks less of this machine than the settings do.",
            description =
                    "Replaces the limit before, and lasts when the node is started again. Tasks that run begin anew.")
    static final class Limit extends NodeOrderCommand {
        @Option(names = "--slots", paramLabel = "N", description = "Most tasks at a time.")
        private @Nullable Integer slots;

        @Option(names = "--memory", paramLabel = "SIZE", description = "Most memory for all tasks, such as 2g.")
        private @Nullable String memory;

        @Option(names = "--none", description = "Lift the limit.")
        private boolean lifts;

        @Override
        String order() {
            Integer count = slots;
            String size = memory;
            if (lifts == (count != null || size != null)) {
                throw Misuse.of("either --slots N, --memory SIZE or both; or --none");
            }
            WorkerConfig any = WorkerConfig.draft(Path.of(""));
            return Misuse.told(
                    () -> "limit " + (count == null ? 0 : any.withSlots(count).slots()) + " "
                            + (size == null
                                    ? 0
                                    : any.withMemory(MachineMemory.parse(size)).memory()));
        }
    }
}
