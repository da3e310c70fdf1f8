package org.gridspace.console.command;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.console.node.Node;
import org.gridspace.console.node.NodeFiles;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.process.ProcessGuard;
import org.gridspace.discovery.LocalHttp;
import org.gridspace.disk.FileClaim;
import org.gridspace.disk.Os;
import org.gridspace.disk.UserFolder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code gridspace node}: host and worker in one program that runs all day. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        header = "Takes part all day, as host and worker, and serves this machine's programs.",
        description = {
            "Runs a space and a worker, as far as this machine's keys allow, and a tracker where the grid's authority is. Grid.connect() and the other commands "
                    + "find it by themselves. Each option below is also a line `name = value` of its settings, which it reads again when they change. It prints",
            "READY node NAME HOST:PORT"
        },
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            NodeOrderCommand.Status.class,
            NodeOrderCommand.Pause.class,
            NodeOrderCommand.Resume.class,
            NodeOrderCommand.Limit.class
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class NodeCommand extends GridCommand {
    private static final String UNTIL_EOF = "--until-eof";

    @Option(
            names = "--settings",
            paramLabel = "FILE",
            description = "Its settings. Default: ~/.gridspace/node.conf, if that is there.")
    private @Nullable Path settings;

    @Option(names = "--check", description = "Only say what is wrong with the settings.")
    private boolean checks;

    @Option(names = UNTIL_EOF, hidden = true, description = "End with standard input.")
    private boolean endsWithInput;

    @Mixin(name = "node")
    private NodeOptions options;

    @Override
    @SuppressWarnings("try") // the claim is held, not used
    public Integer call() throws Exception {
        options.plan();
        var files = new NodeFiles(UserFolder.own());
        var source = new SettingsFile(
                settings == null ? files.settings() : settings.toAbsolutePath(), settings != null, given());
        boolean isInsecure = source.read().insecureNetwork();
        if (checks) {
            out().println(source.file()
                    + (Files.exists(source.file()) ? " is in order" : " is not there: all is as by default"));
            return ExitCode.DONE.number();
        }
        ProcessGuard.watch("node");
        LocalHttp.dropSlow();
        HostOptions.warnIf(isInsecure, err());
        try (FileClaim claim = files.claim();
                ClosedAtExit<Node> node = ClosedAtExit.inGoodOrder(new Node(files, source, command()))) {
            if (endsWithInput) {
                endWithInput(node);
            }
            node.get().look();
            if (!endsWithInput) {
                ServiceLife.tellSystemd();
            }
            int code = ServiceLife.serve(out(), "node " + node.get().describe(), node.get()::run);
            node.stayIfExiting();
            return code;
        }
    }

    private Map<String, List<String>> given() {
        Map<String, List<String>> given = new LinkedHashMap<>();
        for (OptionSpec option : spec().commandLine().getParseResult().matchedOptionsSet()) {
            if (spec().mixins().values().stream()
                    .anyMatch(mixin ->
                            mixin.userObject() == options && mixin.optionsMap().containsKey(option.longestName()))) {
                given.put(
                        option.longestName(),
                        option.typeInfo().isBoolean()
                                ? List.of(String.valueOf((Object) option.getValue()))
                                : option.originalStringValues());
            }
        }
        return given;
    }

    /** This Java as it was started, for a further grid. */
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

    private static void endWithInput(ClosedAtExit<Node> node) {
        var thread = new Thread(
                () -> {
                    try (node) {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        // as good as its end
                    }
                },
                "gridspace-parent-watch");
        thread.setDaemon(true);
        thread.start();
    }
}
