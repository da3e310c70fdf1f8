package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.entry.EntryHistory;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.cli.command.FutureAwaiter;
import org.gridspace.cli.command.GridLookup;
import org.gridspace.cli.command.MillisecondsConverter;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Story;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace history}, which prints what has happened to entries. */
@Command(
        name = "history",
        header = "Show what has happened to entries, even removed ones.",
        description = {
            "Print who wrote, claimed and took the matching entries of SPACE, why they returned, and which entries"
                    + " replaced them. The last line says how far back the history reaches. Showing and matching the"
                    + " values of removed entries requires the right 'administer'."
        })
public final class HistoryCommand extends EntriesCommand {
    private static final long POLL_MILLIS = 250;

    @Parameters(
            index = "1",
            paramLabel = "CLASS",
            description = "Entry class or one of its superclasses, in any version.")
    private String className;

    @Option(names = "--number", paramLabel = "N", description = "Show only the entry with this number. Default: any.")
    private @Nullable Long number;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "100",
            description = "Maximum number of entries; the newest are shown. Default: ${DEFAULT-VALUE}.")
    private int limit;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = MillisecondsConverter.class,
            defaultValue = "0",
            description =
                    "Duration to wait for a matching entry, such as 500ms or 90s. The exit code is 1 if the wait times out."
                            + " Default: ${DEFAULT-VALUE} (do not wait).")
    private long timeoutMillis;

    @Override
    public Integer call() throws Exception {
        if (timeoutMillis < 0) {
            throw UsageErrors.of("--timeout " + timeoutMillis + ": must not be negative");
        } else if (limit < 1 || number != null && number < 1) {
            throw UsageErrors.of((limit < 1 ? "--limit " + limit : "--number " + number) + ": must be at least 1");
        }
        ConditionArguments wanted = conditions();
        try (GridLookup grid = network.lookup(space, this);
                var poller = new SpacePoller(space, grid.consoleSpaces())) {
            grid.awaitSpace(space);
            long startNanos = System.nanoTime();
            Filter filter = filter(poller, wanted);
            EntryHistory page = awaitMatch(poller.space(), filter, startNanos);
            var pages = new ArrayList<>(List.of(page));
            while (page.answer().hasOlder() && pages.size() * Question.History.MOST_STORIES < limit) {
                List<Story> stories = page.answer().stories();
                page = read(
                        poller.space(), filter, stories.get(stories.size() - 1).entry() - 1);
                pages.add(page);
            }
            new HistoryPrinter(pages, limit).print(out(), output.json());
        }
        return ExitCode.DONE.number();
    }

    private Filter filter(SpacePoller poller, ConditionArguments wanted) throws Exception {
        KnownEntryTypes types = KnownEntryTypes.awaitNamed(poller.space(), className, timeoutMillis);
        if (types.named(className).isEmpty()) {
            throw failure("the space has no class " + className + types.hint(className));
        } else if (types.named(className).stream().noneMatch(Story::isKeptFor)) {
            throw failure("the space keeps no history of the grid's own class " + className);
        }
        return new ConditionChecker(poller.space(), types, className, wanted, ConditionChecker.Doubts.WARN, this::warn)
                .filter();
    }

    private EntryHistory awaitMatch(SpaceClient client, Filter filter, long startNanos) throws Exception {
        while (true) {
            EntryHistory page = read(client, filter, number == null ? Long.MAX_VALUE : number);
            long left = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            if (timeoutMillis == 0 || !page.answer().stories().isEmpty()) {
                return page;
            } else if (left <= 0) {
                throw failure("nothing matched within " + timeoutMillis + " ms"
                        + (page.answer().showsRemoved() ? "" : ". " + EntryHistory.WITHHELD));
            }
            new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, Math.min(left, POLL_MILLIS), TimeUnit.MILLISECONDS)
                    .get();
        }
    }

    private EntryHistory read(SpaceClient client, Filter filter, long last) throws Exception {
        var question = new Question.History(filter, number == null ? 0 : number, last, true);
        EntryHistory page = FutureAwaiter.await(EntryHistory.read(client, question));
        if (!page.problem().isEmpty()) {
            throw failure(page.problem());
        }
        return page;
    }

    private static CommandFailedException failure(String message) {
        return new CommandFailedException(ExitCode.FAILED, message);
    }
}
