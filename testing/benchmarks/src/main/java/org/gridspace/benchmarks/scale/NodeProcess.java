package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gridspace.keys.Identity;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Runs nodes in a process of the benchmark. Confined to one thread. The process answers these commands:
 *
 * <ul>
 *   <li>{@code start NAME OPTION...} starts a node with the options of {@code gridspace node}.
 *   <li>{@code duration MILLIS} sets the duration of all further tasks, and forgets the earlier ones.
 *   <li>{@code runs} lists the tasks that have started since then.
 *   <li>{@code requests} returns the number of requests that the spaces of this process have received.
 * </ul>
 */
public final class NodeProcess {
    /** The interval at which {@code gridspace node} reconciles its services. */
    private static final long RECONCILE_SECONDS = 10;

    private final Path folder;
    private final Factory factory;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<Node> nodes = new ArrayList<>();
    private final SimulatedTasks tasks = new SimulatedTasks();

    /** The services of one node. The command line implements this interface, because the node is part of it. */
    public interface Node {
        /**
         * Starts the services that are not running, and publishes changes.
         *
         * @throws IOException if a service does not run
         */
        void reconcile() throws IOException;

        /** Returns the number of requests that the node's space has received. */
        long requests();
    }

    /** Creates nodes. */
    public interface Factory {
        /**
         * Creates a node whose services are not running yet.
         *
         * @param options the options of {@code gridspace node}
         * @param runners creates a runner for one task of the named owner
         */
        Node create(Path home, Identity identity, List<String> options, Function<String, TaskRunner> runners)
                throws IOException;
    }

    private NodeProcess(Path folder, Factory factory) {
        this.folder = folder;
        this.factory = factory;
    }

    /**
     * Answers commands until standard input is closed, and then halts the process.
     *
     * @param folder contains a directory with the credentials of each node
     */
    public static void serve(Path folder, Factory factory) {
        var process = new NodeProcess(folder, factory);
        CommandLoop.serve(process::execute, process.thread);
    }

    private Object execute(String command, List<String> arguments) throws IOException {
        switch (command) {
            case "start" -> start(folder.resolve(arguments.get(0)), arguments.subList(1, arguments.size()));
            case "duration" -> tasks.reset(Long.parseLong(arguments.get(0)));
            case "runs" -> {
                return tasks.runs().stream().map(TaskRun::text).collect(Collectors.joining(" "));
            }
            case "requests" -> {
                return nodes.stream().mapToLong(Node::requests).sum();
            }
            default -> throw new IllegalArgumentException("unknown command");
        }
        return "";
    }

    private void start(Path home, List<String> options) throws IOException {
        Node node = factory.create(home, Identity.load(home), options, tasks::runnerFor);
        node.reconcile();
        nodes.add(node);
        thread.scheduleWithFixedDelay(() -> reconcile(node), RECONCILE_SECONDS, RECONCILE_SECONDS, TimeUnit.SECONDS);
    }

    private static void reconcile(Node node) {
        try {
            node.reconcile();
        } catch (IOException | RuntimeException e) {
            System.getLogger(NodeProcess.class.getName()).log(Level.ERROR, "A simulated node has failed", e);
        }
    }
}
