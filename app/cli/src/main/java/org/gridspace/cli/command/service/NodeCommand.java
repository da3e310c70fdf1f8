package org.gridspace.cli.command.service;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.BindOptions;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.node.Node;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.cli.node.NodeLock;
import org.gridspace.cli.node.SharedHome;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.process.FatalErrorHandler;
import org.gridspace.common.DaemonThreads;
import org.gridspace.disk.Os;
import org.gridspace.disk.UserFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Implements {@code gridspace node}, which runs a host and a worker in one long-running process. */
@Command(
        name = "node",
        header = "Run a host and a worker as one long-running service.",
        description = {
            "Run a space and a worker, if the roles in this machine's credentials allow them. On the"
                    + " machine that has the grid's certificate authority, also run a tracker. Grid.connect()"
                    + " and the other commands on this machine find the node automatically. The options that"
                    + " configure the node can also be written as `name = value` lines in the settings file,"
                    + " which is reloaded when it changes. When the node is ready, it prints:",
            "READY node NAME HOST:PORT"
        },
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            NodeAdminCommand.Status.class,
            NodeAdminCommand.Pause.class,
            NodeAdminCommand.Resume.class,
            NodeAdminCommand.Limit.class
        })
public final class NodeCommand extends BaseCommand {
    private static final String UNTIL_EOF = "--until-eof";

    @Option(
            names = "--settings",
            paramLabel = "FILE",
            description = "Settings file of the node. Options on the command line override it."
                    + " Default: ~/.gridspace/node.conf, if it exists.")
    private @Nullable Path settings;

    @Option(names = "--check", description = "Validate the settings and exit. Default: off.")
    private boolean checkOnly;

    @Option(names = UNTIL_EOF, hidden = true, description = "Exit when standard input is closed. Default: off.")
    private boolean exitOnEof;

    @Option(
            names = "--print-heap",
            hidden = true,
            description = "Print the JVM option for the setting heap, for the launcher, and exit. Default: off.")
    private boolean printsHeap;

    @Mixin(name = "node")
    private NodeOptions options;

    @Override
    @SuppressWarnings("try") // the file lock is only held, never referenced
    public Integer call() throws Exception {
        options.toConfig();
        if (!checkOnly && !printsHeap) {
            SharedHome.separate(err());
        }
        var files = new NodeFiles(UserFolder.gridspaceDirectory());
        var source = new NodeSettingsFile(
                settings == null ? files.settings() : settings.toAbsolutePath(),
                settings != null,
                commandLineSettings());
        if (printsHeap) {
            source.read().heapOption().ifPresent(out()::println);
            return ExitCode.DONE.number();
        }
        boolean isInsecure = source.read().insecureNetwork();
        if (checkOnly) {
            out().println(source.file()
                    + (Files.exists(source.file()) ? " is valid" : " does not exist; the default settings apply"));
            return ExitCode.DONE.number();
        }
        FatalErrorHandler.install("node");
        BindOptions.warnIf(isInsecure, err());
        try (NodeLock claim = files.claim();
                CloseOnShutdown<Node> node = CloseOnShutdown.withZeroExitCode(new Node(files, source, command()))) {
            ServiceLifecycle.logVersion("node");
            if (exitOnEof) {
                closeOnEof(node);
            }
            node.get().reconcile();
            if (!exitOnEof) {
                ServiceLifecycle.notifySystemd();
            }
            int code = ServiceLifecycle.serve(out(), "node " + node.get().describe(), node.get()::run);
            node.blockIfShuttingDown();
            return code;
        }
    }

    private Map<String, List<String>> commandLineSettings() {
        Map<String, List<String>> commandLineSettings = new LinkedHashMap<>();
        for (OptionSpec option : spec().commandLine().getParseResult().matchedOptionsSet()) {
            if (spec().mixins().values().stream()
                    .anyMatch(mixin ->
                            mixin.userObject() == options && mixin.optionsMap().containsKey(option.longestName()))) {
                commandLineSettings.put(
                        option.longestName(),
                        option.typeInfo().isBoolean()
                                ? List.of(String.valueOf((Object) option.getValue()))
                                : option.originalStringValues());
            }
        }
        return commandLineSettings;
    }

    /**
     * Returns the command that starts a node for an additional grid, with the same JVM and JVM options as this process.
     */
    private static List<String> command() {
        List<String> words = new ArrayList<>(
                List.of(Os.java(Path.of(System.getProperty("java.home"))).toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(word -> !word.matches("-Dgridspace\\.(home|keys)=.*|-agentlib.*"))
                .forEach(words::add);
        words.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), "org.gridspace.console.Gridspace", "node", UNTIL_EOF));
        return words;
    }

    private static void closeOnEof(CloseOnShutdown<Node> node) {
        DaemonThreads.start("gridspace-parent-watch", () -> {
            try (node) {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // Treat a read error like the end of the input.
            }
        });
    }
}
