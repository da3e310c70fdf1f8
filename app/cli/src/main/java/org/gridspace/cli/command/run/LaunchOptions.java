package org.gridspace.cli.command.run;

import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.common.DurationParser;
import org.gridspace.grid.Workers;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options with which a command starts workers on other machines. */
final class LaunchOptions {
    /** The options that select where workers run. */
    static final String NAMES = "--ssh, --slurm, --kubernetes or --launch-with";

    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:\\.\\.(\\d{1,9}))?");

    @Option(
            names = "--ssh",
            paramLabel = "HOSTS",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Start a worker on each of these comma-separated hosts, which need only Java. With --slurm or --kubernetes, the one host on which srun or kubectl runs. Default: none.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--slurm",
            paramLabel = "OPTIONS",
            preprocessor = AnyValue.class,
            description =
                    "Start workers in Slurm allocations with these options of srun, such as '-c 32 -t 4:00:00'. Default: none.")
    private @Nullable String slurm;

    @Option(
            names = "--kubernetes",
            paramLabel = "IMAGE",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Start workers in pods of this image. Options of kubectl run may follow in the same argument. Default: none.")
    private @Nullable String kubernetes;

    @Option(
            names = "--launch-with",
            paramLabel = "COMMAND",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Start workers through a command that yields a shell, such as 'docker exec -i box sh'. Default: none.")
    private @Nullable String command;

    @Option(
            names = "--workers",
            paramLabel = "MIN..MAX",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Number of those workers, or a range in which it follows the work. Default: one per host, or 1.")
    private @Nullable String count;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "End a worker above the minimum after it has been idle for this many seconds, or a time such as 2m. Default: 1m, or 5m with Slurm.")
    private @Nullable String idleTimeout;

    @Option(
            names = "--slots",
            paramLabel = "N",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Number of tasks that each of those workers runs at a time. Default: its cores, or 1 in a pod.")
    private @Nullable Integer slots;

    @Option(
            names = "--worker-memory",
            paramLabel = "SIZE",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Memory that the tasks of each of those workers share. Default: three quarters of its machine or allocation.")
    private @Nullable String memory;

    @Option(
            names = "--label",
            paramLabel = "LABELS",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description = "Comma-separated labels of those workers, which jobs can require. Default: none.")
    private List<String> labels = new ArrayList<>();

    @Option(
            names = "--policy",
            paramLabel = "FILE",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description = "Policy file on this machine that defines what tasks may do on those workers. Default: none.")
    private @Nullable Path policy;

    @Option(
            names = "--setup",
            paramLabel = "COMMAND",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description =
                    "Shell command that prepares a worker's machine, such as 'module load java'. May be repeated. Default: none.")
    private List<String> setup = new ArrayList<>();

    @Option(
            names = "--java",
            paramLabel = "PATH",
            preprocessor = RunCommand.BeforeProgramOnly.class,
            description = "The java command on the workers' machines. Default: that of JAVA_HOME or the PATH.")
    private @Nullable String java;

    /** Takes the next argument as the value, although it looks like an option. */
    static final class AnyValue implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (new RunCommand.BeforeProgramOnly().preprocess(rest, command, option, info)) {
                return true;
            } else if (rest.isEmpty()) {
                return false;
            }
            option.setValue(rest.pop());
            return true;
        }
    }

    /** Returns whether the options ask for workers. */
    boolean isGiven() {
        return !hosts.isEmpty() || slurm != null || kubernetes != null || command != null;
    }

    /**
     * Returns the slots of all workers, given those of each present one. A range counts at its largest, because it grows only
     * while commands wait.
     */
    int totalSlots(IntStream present) {
        Matcher range = RANGE.matcher(String.valueOf(count));
        return range.matches() && range.group(2) != null
                ? (int) Math.round(present.average().orElse(1) * Integer.parseInt(range.group(2)))
                : present.sum();
    }

    /** Returns whether a policy file defines what tasks may do. */
    boolean hasPolicy() {
        return policy != null;
    }

    /**
     * Returns the workers that the options describe, or null if they ask for none.
     *
     * @param namesGrid whether other options select an existing grid
     */
    @Nullable
    Workers workers(boolean namesGrid) throws PolicyProblem {
        if (isGiven() && namesGrid) {
            throw UsageErrors.of(
                    NAMES
                            + " start a grid of their own, so they cannot be combined with options that select a grid or space");
        } else if (isGiven()) {
            if (policy != null) {
                PolicyFile.read(policy); // names the file and the place of a mistake, before any machine is asked
            }
            return UsageErrors.validate(() -> configure(place()));
        } else if (Stream.of(count, idleTimeout, slots, memory, policy, java).anyMatch(value -> value != null)
                || !labels.isEmpty()
                || !setup.isEmpty()) {
            throw UsageErrors.of(
                    "--workers, --idle-timeout, --slots, --worker-memory, --label, --policy, --setup and --java require "
                            + NAMES);
        }
        return null;
    }

    private Workers place() {
        String[] names = commaSeparated(hosts);
        if (slurm != null && kubernetes != null
                || command != null && (slurm != null || kubernetes != null || names.length > 0)) {
            throw new IllegalArgumentException(
                    "use only one of --slurm, --kubernetes and --launch-with; --ssh can be added to the first two");
        } else if (command != null) {
            return Workers.command(words(command));
        } else if (slurm == null && kubernetes == null) {
            return Workers.ssh(names);
        } else if (names.length > 1) {
            throw new IllegalArgumentException(
                    "with --slurm or --kubernetes, --ssh names the one machine on which srun or kubectl runs");
        }
        String[] words = words(slurm != null ? slurm : String.valueOf(kubernetes));
        Workers cluster = slurm != null
                ? Workers.slurm(words)
                : Workers.kubernetes(
                        words.length == 0 ? "" : words[0],
                        Stream.of(words).skip(1).toArray(String[]::new));
        return names.length == 0 ? cluster : cluster.via(names[0]);
    }

    private Workers configure(Workers place) {
        Workers workers = place.label(commaSeparated(labels));
        if (count != null) {
            Matcher range = RANGE.matcher(count);
            if (!range.matches()) {
                throw new IllegalArgumentException(
                        "--workers requires a number, or a range such as 0..20, not '" + count + "'");
            }
            workers = workers.scale(
                    Integer.parseInt(range.group(1)), Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
        }
        for (String each : setup) {
            workers = workers.setup(each);
        }
        workers = idleTimeout == null
                ? workers
                : workers.idleTimeout(DurationParser.parse(idleTimeout, ChronoUnit.SECONDS));
        workers = slots == null ? workers : workers.slots(slots);
        workers = memory == null ? workers : workers.memory(memory);
        workers = policy == null ? workers : workers.policy(policy);
        return java == null ? workers : workers.java(java);
    }

    private static String[] commaSeparated(List<String> values) {
        return values.stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .toArray(String[]::new);
    }

    /** Splits text at white space, and removes quotes and backslashes as a shell does. Nothing is expanded. */
    static String[] words(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = null;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (quote == 0 && Character.isWhitespace(next)) {
                Stream.ofNullable(word).map(String::valueOf).forEach(words::add);
                word = null;
                continue;
            }
            word = word == null ? new StringBuilder() : word;
            if (quote == 0 ? next == '\'' || next == '"' : next == quote) {
                quote = quote == 0 ? next : 0;
            } else if (next == '\\'
                    && i + 1 < text.length()
                    && (quote == 0 || quote == '"' && "\"\\$`".indexOf(text.charAt(i + 1)) >= 0)) {
                word.append(text.charAt(++i));
            } else {
                word.append(next);
            }
        }
        if (quote != 0) {
            throw new IllegalArgumentException("a quote is not closed in: " + text);
        }
        Stream.ofNullable(word).map(String::valueOf).forEach(words::add);
        return words.toArray(String[]::new);
    }
}
