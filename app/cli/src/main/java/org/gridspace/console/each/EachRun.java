package org.gridspace.console.each;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.cache.CacheSettings;
import org.gridspace.common.SelfContained;
import org.gridspace.disk.ProcessTree;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.Mapping;
import org.gridspace.grid.Outcome;
import org.gridspace.grid.naming.ValueNamer;
import org.gridspace.task.GridFile;
import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/** Runs the commands of one command line. The mapping's own thread reads the inputs; all else is confined to one thread. */
@SelfContained
public final class EachRun {
    private static final int MAX_COUNTED_FAILURES = 101;

    /** The exit code of a command that could not be started, or of {@code each} after an error of its own. */
    public static final int ERROR = 255;

    private static final int INTERRUPTED = 128 + 2;
    private static final int BROKEN_PIPE = 128 + 13;

    /** Ctrl-C may end the last commands a moment before this process notices it. */
    private static final long SIGNAL_NANOS = 300_000_000;

    /** The memory that outputs may take while they wait for that of an earlier command. */
    private static final long MAX_UNPRINTED_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private static final long BYTES_PER_COMMAND = 1_024;

    private final Plan plan;
    private final Inputs inputs;
    private final Report report;
    private final OutputSaver saver;
    private final Map<Long, Started> running = new ConcurrentHashMap<>();
    private final TreeMap<Long, Finished> unprinted = new TreeMap<>();
    private long started; // guarded by this, as are the next five fields
    private long unprintedBytes;
    private @Nullable Integer haltedWith;
    private long succeeded;
    private long failed;
    private boolean hasEnded;
    private long printed;
    private long counted;
    private boolean hasNamedUndeclared;
    private boolean wasInterrupted;
    private volatile boolean hasOwnSlots;
    private volatile Runnable closeMapping = () -> {};

    /**
     * The options of a command line.
     *
     * @param jobs the number of commands that may run at once, or 0 for as many as the grid can run
     * @param timeoutMillis 0 for no limit
     * @param variables changes to the environment, in which an empty value removes a variable
     */
    public record Plan(
            Template command,
            Transfers transfers,
            Halt halt,
            int jobs,
            boolean keepsOrder,
            int attempts,
            long timeoutMillis,
            Map<String, String> variables) {}

    /** @param problem why the command could not be sent, if so */
    record Started(
            long number,
            List<String> arguments,
            String line,
            @Nullable String problem) {}

    private record Finished(Started command, ShellCommand.Result result) {
        long bytes() {
            return BYTES_PER_COMMAND + command.line().length() + bytesOf(result.out()) + bytesOf(result.err());
        }

        private static long bytesOf(@Nullable GridFile output) {
            return output != null && output.content().hasBytes() ? output.size() : 0;
        }
    }

    /** Prepares a run. */
    public EachRun(Plan plan, Inputs inputs, Report report) {
        if (plan.halt().isPercent() && inputs.count() < 0) {
            throw new IllegalArgumentException(
                    "--halt with a percentage needs all arguments at once; read them with :::: -");
        }
        this.plan = plan;
        this.inputs = inputs;
        this.report = report;
        this.saver = new OutputSaver(plan.transfers());
    }

    /** Returns the settings with which the job of this run reuses the results of earlier ones. */
    public CacheSettings cacheSettings(String name) {
        return new CacheSettings(
                name,
                "",
                new CommandKeys(
                        plan.transfers(),
                        number -> Objects.requireNonNull(running.get(number)).arguments()));
    }

    static int exitCode(long failures) {
        return (int) Math.min(MAX_COUNTED_FAILURES, failures);
    }

    /** Ends the commands that this process has started, because it is exiting. */
    public static void stopChildren() {
        ProcessTree.stopAll();
    }

    /** Records that the run has ended by itself, with or without an error. */
    public synchronized void end() {
        hasEnded = true;
    }

    /** Unless the run has {@linkplain #end ended}, stops it and says how far it has got. Thread-safe. */
    public void stop(boolean isCached) {
        String progress;
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            haltedWith = INTERRUPTED;
            progress = succeeded + (inputs.count() < 0 ? "" : " of " + inputs.count());
        }
        closeMapping.run();
        Report.say("stopped after " + progress + " commands had succeeded; "
                + (isCached
                        ? "repeat the command to continue"
                        : "with --cache, a repeated command continues where it has stopped"));
    }

    /** Prints the commands instead of running them, and returns the exit code. */
    public int print() throws IOException {
        try {
            for (long number = 1; inputs.all().hasNext(); number++) {
                report.printLine(describe(inputs.all().next(), number, null));
            }
            return 0;
        } catch (Report.ClosedOutputException e) {
            return BROKEN_PIPE;
        }
    }

    private Started describe(Inputs.Input input, long number, @Nullable String problem) {
        String line = plan.command().expand(plan.transfers().rename(input.arguments()), number);
        return new Started(number, input.arguments(), line, problem);
    }

    /**
     * Runs the commands, and returns the exit code.
     *
     * @param isOwn whether the grid has as many slots as commands may run at once
     */
    public int run(GridExecutor pool, boolean isOwn, boolean showsProgress) throws IOException {
        hasOwnSlots = isOwn;
        CommandDescriber.install(pool);
        Mapping<ShellCommand.Result> mapping = pool.map(StreamSupport.stream(new Commands(), false), runner(pool))
                .unordered();
        mapping = plan.jobs() > 0 || !plan.halt().counted().isEmpty() ? mapping.batch(1) : mapping;
        try (Stream<Outcome<ShellCommand.Result>> all =
                (showsProgress ? mapping.progress("each") : mapping).outcomes()) {
            closeMapping = all::close;
            for (Iterator<Outcome<ShellCommand.Result>> each = all.iterator(); !isOver() && each.hasNext(); ) {
                onFinished(each.next());
            }
            for (Finished rest : unprinted.values()) {
                report.print(rest.command(), rest.result());
            }
        } catch (Report.ClosedOutputException e) {
            return BROKEN_PIPE;
        }
        if (wasInterrupted) {
            LockSupport.parkNanos(SIGNAL_NANOS);
        }
        return exitCode();
    }

    private GridFunction<ShellCommand, ShellCommand.Result> runner(GridExecutor pool) {
        if (!plan.transfers().returnsHere()) {
            return ShellCommand::run;
        }
        Supplier<OutputWatch.Running> watches = pool.perProcess(OutputWatch.Running::new);
        return command -> command.run(watches.get());
    }

    private synchronized int exitCode() {
        return haltedWith != null ? haltedWith : exitCode(failed);
    }

    private synchronized boolean isOver() {
        return haltedWith != null && (plan.halt().isNow() || running.isEmpty());
    }

    /** Hands out a command only when it may start, so that {@code -j} and {@code --halt} are exact. */
    private final class Commands extends Spliterators.AbstractSpliterator<ShellCommand> {
        private final ShellCommand.Settings settings =
                new ShellCommand.Settings(plan.attempts(), plan.timeoutMillis(), plan.variables());

        Commands() {
            super(inputs.count() < 0 ? Long.MAX_VALUE : inputs.count(), inputs.count() < 0 ? ORDERED : ORDERED | SIZED);
        }

        @Override
        public boolean tryAdvance(Consumer<? super ShellCommand> action) {
            boolean hasNext = inputs.all().hasNext();
            if (hasNext) {
                action.accept(next());
            }
            return hasNext;
        }

        private ShellCommand next() {
            Inputs.Input input = inputs.all().next();
            long number = nextNumber();
            try {
                Started command = describe(input, number, null);
                ShellCommand.Folder folder = plan.transfers().folderOf(input.arguments(), number, command.line());
                return new ShellCommand(number, admit(command), input.part(), folder, settings);
            } catch (UncheckedIOException
                    | IllegalArgumentException e) { // like a command that misses its file, it fails alone
                String problem = e instanceof UncheckedIOException
                        ? "cannot read " + Objects.requireNonNull(e.getCause()).getMessage()
                        : e.getMessage();
                String name = ValueNamer.shortened(admit(describe(input, number, problem)));
                return new ShellCommand(number, "exit 1 # cannot be sent: " + name, null, null, settings);
            }
        }
    }

    /** If the grid has just enough slots, commands can wait in its queue, unless their order matters. */
    private boolean isPaced() {
        return plan.jobs() > 0
                && (!hasOwnSlots || plan.jobs() == 1 || !plan.halt().counted().isEmpty());
    }

    private synchronized long nextNumber() {
        return ++started;
    }

    private synchronized String admit(Started command) {
        try {
            while (haltedWith != null
                    || unprintedBytes > MAX_UNPRINTED_BYTES
                    || isPaced() && running.size() >= plan.jobs()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
        running.put(command.number(), command);
        return command.line();
    }

    private void onFinished(Outcome<ShellCommand.Result> outcome) throws IOException {
        Started command = Objects.requireNonNull(running.get(outcome.index() + 1));
        ShellCommand.Result result = outcome.value();
        String problem = command.problem();
        if (result == null) {
            problem = describe(outcome.failure());
            result = new ShellCommand.Result(
                    ERROR, System.currentTimeMillis(), 0, null, null, List.of(), List.of(), false);
        } else if (result.exitCode() == ShellCommand.TIMED_OUT) {
            problem = "it was killed because it timed out";
        } else if (result.exitCode() == 0) {
            problem = save(command, result);
        }
        int code = problem != null && result.exitCode() == 0 ? 1 : result.exitCode();
        wasInterrupted |= code == INTERRUPTED;
        boolean halts = count(command, code);
        report.log(command, result, code);
        var finished = new Finished(command, result);
        unprinted.put(command.number(), finished);
        long added = finished.bytes();
        while (!unprinted.isEmpty() && (!plan.keepsOrder() || unprinted.firstKey() == printed + 1)) {
            Finished next = unprinted.pollFirstEntry().getValue();
            report.print(next.command(), next.result());
            printed++;
            added -= next.bytes();
        }
        addUnprinted(added);
        if (problem != null) {
            Report.say(command.line() + ": " + problem);
        }
        if (halts) {
            Report.say((plan.halt().isNow() ? "ending all" : "starting no more")
                    + " commands after this one, whose exit code is " + code + ": " + command.line());
        }
    }

    private synchronized void addUnprinted(long bytes) {
        unprintedBytes += bytes;
        notifyAll();
    }

    /** Without workers or the right to start programs, every other command would fail too. */
    private static String describe(@Nullable Throwable failure) {
        if (failure instanceof PolicyDenied
                || failure instanceof SecurityException
                || failure instanceof TaskFailed task
                        && task.certificate()
                                .flatMap(each -> each.limit())
                                .filter("processes"::equals)
                                .isPresent()) {
            throw new IllegalStateException(
                    "a worker does not let your tasks start programs; start your workers with the bundled policy/programs.policy, or `workers up` with --programs"
                            + (failure instanceof TaskFailed ? "" : ": " + failure.getMessage()),
                    failure);
        } else if (failure instanceof GridUnavailable) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
        return failure instanceof TaskFailed ? String.valueOf(failure.getMessage()) : String.valueOf(failure);
    }

    private @Nullable String save(Started command, ShellCommand.Result result) {
        if (!result.undeclared().isEmpty() && !hasNamedUndeclared) {
            hasNamedUndeclared = true;
            Report.say("discarding " + String.join(", ", result.undeclared())
                    + "; to get such files, name them with --return");
        }
        try {
            List<String> problems = saver.save(result, command.arguments(), command.number());
            return problems.isEmpty() ? null : String.join("; ", problems);
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return "cannot save its files: " + (e instanceof UncheckedIOException ? e.getCause() : e);
        }
    }

    /** Lets the next command start. Returns whether this one has reached the rule for halting. */
    private synchronized boolean count(Started command, int exitCode) {
        succeeded += exitCode == 0 ? 1 : 0;
        failed += exitCode == 0 ? 0 : 1;
        boolean halts = haltedWith == null
                && plan.halt().counts(exitCode != 0)
                && plan.halt().isReached(++counted, inputs.count());
        if (halts) {
            haltedWith = plan.halt().exitCode(exitCode, failed, inputs.count());
        }
        running.remove(command.number());
        notifyAll();
        return halts;
    }
}
