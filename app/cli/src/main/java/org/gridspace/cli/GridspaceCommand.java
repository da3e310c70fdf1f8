package org.gridspace.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.HelpFooterProvider;
import org.gridspace.cli.command.VersionProvider;
import org.gridspace.cli.command.check.BenchCommand;
import org.gridspace.cli.command.check.VerifyCommand;
import org.gridspace.cli.command.entry.CountCommand;
import org.gridspace.cli.command.entry.HistoryCommand;
import org.gridspace.cli.command.entry.ReadCommand;
import org.gridspace.cli.command.entry.RemoveCommand;
import org.gridspace.cli.command.entry.TakeCommand;
import org.gridspace.cli.command.entry.TransactionsCommand;
import org.gridspace.cli.command.entry.WatchCommand;
import org.gridspace.cli.command.entry.WhyCommand;
import org.gridspace.cli.command.entry.WriteCommand;
import org.gridspace.cli.command.grid.AccessCommand;
import org.gridspace.cli.command.grid.BackupCommand;
import org.gridspace.cli.command.grid.DestroyCommand;
import org.gridspace.cli.command.grid.DoctorCommand;
import org.gridspace.cli.command.grid.LsCommand;
import org.gridspace.cli.command.grid.PeersCommand;
import org.gridspace.cli.command.grid.ReplicasCommand;
import org.gridspace.cli.command.grid.WorkersCommand;
import org.gridspace.cli.command.job.CacheCommand;
import org.gridspace.cli.command.job.CancelCommand;
import org.gridspace.cli.command.job.JobsCommand;
import org.gridspace.cli.command.job.LogsCommand;
import org.gridspace.cli.command.job.ReplayCommand;
import org.gridspace.cli.command.job.ReportCommand;
import org.gridspace.cli.command.job.SharesCommand;
import org.gridspace.cli.command.job.StackCommand;
import org.gridspace.cli.command.queue.ConsumeCommand;
import org.gridspace.cli.command.queue.DeadCommand;
import org.gridspace.cli.command.queue.QueuesCommand;
import org.gridspace.cli.command.queue.StatsCommand;
import org.gridspace.cli.command.run.DemoCommand;
import org.gridspace.cli.command.run.EachCommand;
import org.gridspace.cli.command.run.ExampleRunningCommand;
import org.gridspace.cli.command.run.NewCommand;
import org.gridspace.cli.command.run.RunCommand;
import org.gridspace.cli.command.security.JoinCommand;
import org.gridspace.cli.command.security.KeysCommand;
import org.gridspace.cli.command.security.PolicyCommand;
import org.gridspace.cli.command.service.ConsoleCommand;
import org.gridspace.cli.command.service.NodeCommand;
import org.gridspace.cli.command.service.SpaceCommand;
import org.gridspace.cli.command.service.TrackerCommand;
import org.gridspace.cli.command.service.WorkerCommand;
import org.gridspace.cli.logging.DeferredLog4j;
import org.gridspace.cli.node.NodeAdminChannel;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.common.Texts;
import org.gridspace.console.each.EachRun;
import org.gridspace.disk.Os;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Starts the {@code gridspace} command line: parses the arguments, runs the selected command and reports failures. */
@Command(
        name = "gridspace",
        description = {
            "Run and manage Gridspace, a JavaSpaces tuple space with a" + " peer-to-peer compute grid built on it.",
            "A tracker lists the members of a grid. Hosts serve spaces. Workers"
                    + " take tasks from the spaces and run them in a sandbox. For details"
                    + " on a command, run `gridspace help COMMAND`."
        },
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        footerHeading = "%nExit codes:%n",
        footer = {
            "  0  Success.", "  1  No entry matched, or the job or command failed.",
                    "  2  Invalid usage, such as a non-loopback address without credentials.",
                    "  3  Invalid policy file, or the sandbox is unavailable.",
            "  4  The tracker, space or node is unreachable.", "  5  A name, port or directory is already in use.",
                    "  6  Access denied.", "  7  Out of memory."
        })
public final class GridspaceCommand implements Runnable {
    /**
     * The commands by name. They are created lazily because a command's class loads the part of the product that it
     * starts, and only the invoked command should pay that cost. {@link GroupedCommandList} sets their order in the
     * help.
     */
    private static final Map<String, Supplier<Object>> COMMANDS = commands();

    /** The system property that holds the name under which spaces and inspection tools show this process. */
    private static final String CLIENT_NAME = "gridspace.name";

    /** The commands that adapt Log4j, or pass its settings on. All others configure it when they first log. */
    private static final List<String> LOGGING_AT_ONCE =
            List.of("node", "tracker", "space", "worker", "console", "demo", "bench", "verify");

    private static final String VERSION = "--version";
    private static final String RUN = "run";
    private static final String JUL_MANAGER = "java.util.logging.manager";

    /**
     * Netty's leak detection property. Detection is disabled because one sampled stack trace costs as much as a
     * request.
     */
    private static final String LEAK_DETECTION = "io.netty.leakDetection.level";

    @Spec
    private CommandSpec spec;

    /** Runs the command given by {@code args} and exits the process with the command's exit code. */
    public static void main(String[] args) {
        if (args.length == 0 || !LOGGING_AT_ONCE.contains(args[0])) {
            DeferredLog4j.install();
        }
        configureLibraries();
        if (System.getProperty(CLIENT_NAME) == null && args.length > 0) {
            System.setProperty(CLIENT_NAME, "gridspace-" + args[0]);
        }
        if (List.of(List.of("node", "pause"), List.of("node", "pause", "--json"))
                .contains(List.of(args))) {
            NodeAdminChannel.pauseImmediately();
        }
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        var err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int exitCode = execute(out, err, ArgumentDecoder.restored(args));
        if (out.checkError() && !Os.isOutputPipe()) { // a pipe fails only if its reader wants no more, as `head` does
            err.println("gridspace: cannot write to standard output, so the command's output is incomplete;"
                    + " check whether the disk is full");
            exitCode = Math.max(exitCode, ExitCode.FAILED.number());
        }
        System.exit(exitCode);
    }

    /** Sets the system properties that libraries read when they are first used, unless the user has set them. */
    static void configureLibraries() {
        if (System.getProperty(JUL_MANAGER) == null) {
            System.setProperty(JUL_MANAGER, "org.apache.logging.log4j.jul.LogManager");
        }
        if (System.getProperty(LEAK_DETECTION) == null) {
            System.setProperty(LEAK_DETECTION, "disabled");
        }
    }

    /**
     * Runs the command given by {@code args}, printing results to {@code out} and errors to {@code err}, and returns
     * its exit code.
     */
    static int execute(PrintWriter out, PrintWriter err, String... args) {
        Optional<String> damaged = ArgumentDecoder.findDecodingError(args);
        if (damaged.isPresent()) {
            err.println("gridspace: " + damaged.get());
            return ExitCode.USAGE.number();
        }
        RunCommand plain = args.length > 0 && args[0].equals(RUN)
                ? RunCommand.withoutOptions(List.of(args).subList(1, args.length), err)
                : null;
        if (plain != null) {
            return call(plain, err);
        }
        CommandLine root = List.of(args).equals(List.of(VERSION))
                ? new CommandLine(new GridspaceCommand())
                : commandLine(args.length == 0 ? "" : args[0]);
        return root.setOut(out)
                .setErr(err)
                .setUsageHelpWidth(80)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(args.length == 0
                        || !List.of(RUN, EachCommand.NAME, ConsumeCommand.NAME)
                                .contains(args[0])) // pass @file arguments on to the user's program
                .setParameterExceptionHandler((e, arguments) -> handleUsageError(e))
                .setExecutionExceptionHandler(GridspaceCommand::handleFailure)
                .execute(args);
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // every failure of a command is reported
    private static int call(RunCommand command, PrintWriter err) {
        try {
            return command.call();
        } catch (Exception e) {
            FailureReport failure = FailureReport.of(e);
            printFailure("gridspace " + RUN, err, failure);
            return failure.exitCode().number();
        }
    }

    /**
     * Builds the command model. If {@code first} names a command, the other commands are left out.
     */
    static CommandLine commandLine(String first) {
        var root = new CommandLine(new GridspaceCommand());
        COMMANDS.forEach((name, command) -> {
            if (name.equals(first) || !COMMANDS.containsKey(first)) {
                root.addSubcommand(name, prepared(command.get()));
            }
        });
        if (!COMMANDS.containsKey(first)) {
            root.addSubcommand(new CompletionCommand());
            root.addSubcommand(new HelpCommand());
        }
        GroupedCommandList.install(root);
        return root;
    }

    private static CommandLine prepared(Object command) {
        var line = new CommandLine(command);
        if (command instanceof ExampleRunningCommand examples) {
            line.setUnmatchedOptionsArePositionalParams(true);
            UsageMessageSpec usage = line.getCommandSpec().usageMessage().footerHeading("%nExamples:%n");
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> {
                usage.footer(examples.examples()); // loads every example, so it waits until the help is shown
                return help.footer();
            });
        }
        if (command instanceof EachCommand) {
            line.setStopAtPositional(true)
                    .setUnmatchedOptionsArePositionalParams(true)
                    .setOverwrittenOptionsAllowed(true);
        }
        if (command instanceof HelpFooterProvider footed) {
            line.getCommandSpec()
                    .usageMessage()
                    .footerHeading(footed.footerHeading())
                    .footer(footed.footer());
        }
        return line;
    }

    private static Map<String, Supplier<Object>> commands() {
        var commands = new LinkedHashMap<String, Supplier<Object>>();
        commands.put("node", NodeCommand::new);
        commands.put("tracker", TrackerCommand::new);
        commands.put("space", SpaceCommand::new);
        commands.put("worker", WorkerCommand::new);
        commands.put("keys", KeysCommand::new);
        commands.put("join", JoinCommand::new);
        commands.put("access", AccessCommand::new);
        commands.put("demo", DemoCommand::new);
        commands.put("run", RunCommand::new);
        commands.put(EachCommand.NAME, EachCommand::new);
        commands.put("new", NewCommand::new);
        commands.put("jobs", JobsCommand::new);
        commands.put("workers", WorkersCommand::new);
        commands.put("shares", SharesCommand::new);
        commands.put("logs", LogsCommand::new);
        commands.put("stack", StackCommand::new);
        commands.put("report", ReportCommand::new);
        commands.put("cancel", CancelCommand::new);
        commands.put("cache", CacheCommand::new);
        commands.put("replay", ReplayCommand::new);
        commands.put("console", ConsoleCommand::new);
        commands.put("count", CountCommand::new);
        commands.put("remove", RemoveCommand::new);
        commands.put("dead", DeadCommand::new);
        commands.put("queues", QueuesCommand::new);
        commands.put("why", WhyCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("stats", StatsCommand::new);
        commands.put("transactions", TransactionsCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("peers", PeersCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("replicas", ReplicasCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("destroy", DestroyCommand::new);
        commands.put("ls", LsCommand::new);
        commands.put("read", ReadCommand::new);
        commands.put("take", TakeCommand::new);
        commands.put("write", WriteCommand::new);
        commands.put(ConsumeCommand.NAME, ConsumeCommand::new);
        commands.put("policy", PolicyCommand::new);
        commands.put("bench", BenchCommand::new);
        commands.put("verify", VerifyCommand::new);
        return Collections.unmodifiableMap(commands);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command; run `gridspace help` for a list");
    }

    private static int handleUsageError(ParameterException e) {
        CommandLine command = e.getCommandLine();
        printFailure(command, new FailureReport(ExitCode.USAGE, UsageErrorFormatter.of(e, COMMANDS.keySet())));
        return exitCode(command, ExitCode.USAGE);
    }

    private static int handleFailure(Exception e, CommandLine command, ParseResult parsed) {
        FailureReport failure = FailureReport.of(e);
        printFailure(command, failure);
        if (BaseCommand.isVerbose(parsed)) {
            e.printStackTrace(command.getErr());
        }
        return exitCode(command, failure.exitCode());
    }

    /** The low exit codes of {@code each} count its failed commands. */
    private static int exitCode(CommandLine command, ExitCode usual) {
        return command.getCommand() instanceof EachCommand ? EachRun.ERROR : usual.number();
    }

    private static void printFailure(CommandLine command, FailureReport failure) {
        printFailure(command.getCommandSpec().qualifiedName(), command.getErr(), failure);
    }

    private static void printFailure(String name, PrintWriter err, FailureReport failure) {
        Stream.concat(Stream.of(failure.line()), failure.more().stream())
                .forEach(line -> err.println(name + ": " + Texts.cleanedLines(line, line.length())));
    }
}
