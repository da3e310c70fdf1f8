package org.gridspace.cli.command.entry;

import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.PackedEntry;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class of {@code read} and {@code take}; builds a template from the arguments and prints one matching entry. */
abstract class MatchCommand extends EntriesCommand {
    @Parameters(
            index = "1",
            paramLabel = "CLASS",
            description = "Entry class or one of its superclasses; java.lang.Object matches every entry.")
    private String className;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            defaultValue = "0",
            description =
                    "Duration to wait for a matching entry, such as 500ms or 90s. Default: ${DEFAULT-VALUE} (do not wait).")
    private long timeoutMillis;

    /** Requests one matching entry from the space and prints it. Returns whether there was one. */
    abstract boolean printMatch(SpaceClient client, PackedTemplate template, long timeoutMillis) throws Exception;

    ConditionChecker.Doubts doubts() {
        return ConditionChecker.Doubts.WARN;
    }

    final void print(PackedEntry entry) {
        new EntryPrinter(entry).print(out(), output.json());
    }

    @Override
    public Integer call() throws Exception {
        if (timeoutMillis < 0) {
            throw UsageErrors.of("--timeout " + timeoutMillis + ": must not be negative");
        }
        ConditionArguments wanted = conditions().forTemplate();
        try (GridLookup grid = network.lookup(space, this);
                SpaceClient client = grid.connect(space)) {
            long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
            KnownEntryTypes types = KnownEntryTypes.awaitNamed(client, className, timeoutMillis, err());
            if (types.named(className).isEmpty()
                    || !printMatch(
                            client,
                            new ConditionChecker(client, types, className, wanted, doubts(), this::warn).template(),
                            timeoutMillis == 0 ? 0 : Math.max(1, left(deadline)))) {
                throw new CommandFailedException(ExitCode.FAILED, noMatchMessage(types));
            }
            return ExitCode.DONE.number();
        }
    }

    private String noMatchMessage(KnownEntryTypes types) {
        String message = "nothing matched" + (timeoutMillis == 0 ? "" : " within " + timeoutMillis + " ms");
        return types.named(className).isEmpty()
                ? message + ": the space has no class " + className + types.hint(className)
                : message;
    }

    private static long left(long deadline) {
        return Math.max(0, (deadline - System.nanoTime()) / 1_000_000);
    }
}
