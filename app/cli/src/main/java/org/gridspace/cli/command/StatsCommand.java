package org.gridspace.cli.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.webui.diagnosis.QuantityFormat;
import org.gridspace.webui.model.HoldingClient;
import org.gridspace.webui.model.QueueSummary;
import org.gridspace.webui.model.SpaceDirectory;
import org.gridspace.webui.model.SpaceOverview;
import org.gridspace.webui.model.SpacePoller;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace stats}, which shows alerts and statistics for spaces. */
@Command(
        name = "stats",
        mixinStandardHelpOptions = true,
        header = "Show alerts and statistics for a space.",
        description = {
            "Sample SPACE, or all registered spaces, for one second. Print any alerts,"
                    + " followed by the number, size and throughput of entries per class."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class StatsCommand extends BaseCommand {
    private static final long SAMPLE_MILLIS = 1000;

    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "SPACE",
            description = "Name of the space. Default: all spaces.")
    private @Nullable String space;

    @Override
    public Integer call() throws Exception {
        try (GridLookup grid = network.lookup(space, this)) {
            SpaceDirectory spaces = grid.consoleSpaces();
            List<String> names = space == null
                    ? grid.spaces().stream()
                            .map(found -> found.address().name())
                            .sorted()
                            .toList()
                    : List.of(grid.awaitSpace(space).address().name());
            if (names.isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.FAILED, "no space is registered; start one with `gridspace space NAME`");
            }
            var sights = new ArrayList<SpacePoller>();
            try {
                names.forEach(name -> sights.add(new SpacePoller(name, spaces)));
                sights.forEach(SpacePoller::refresh);
                CompletableFuture.runAsync(
                                () -> sights.forEach(SpacePoller::refresh),
                                CompletableFuture.delayedExecutor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS))
                        .get();
                sights.forEach(SpacePoller::allWaits);
                PolicyDenied denial = sights.get(0).denial();
                if (denial != null && sights.size() == 1) {
                    throw denial;
                }
                print(sights.stream().map(SpacePoller::overview).toList());
            } finally {
                sights.forEach(SpacePoller::close);
            }
        }
        return ExitCode.DONE.number();
    }

    private void print(List<@Nullable SpaceOverview> seen) {
        PrintWriter out = out();
        if (output.json()) {
            Json.print(out, Json.object("spaces", seen));
            return;
        }
        for (SpaceOverview overview : seen) {
            if (overview != null) {
                print(overview, out);
            }
        }
        out.flush();
    }

    private static void printQueues(List<QueueSummary> queues, PrintWriter out) {
        if (queues.isEmpty()) {
            return;
        }
        var table = new Table("QUEUE", "READY", "HELD", "OLDEST", "OUT/S", "EMPTY IN", "CONSUMERS");
        for (QueueSummary queue : queues) {
            List<HoldingClient> consumers = Objects.requireNonNullElse(queue.consumers(), List.of());
            table.add(
                    queue.className(),
                    Long.toString(queue.ready()),
                    Long.toString(queue.held()),
                    queue.oldestMillis() <= 0
                            ? "-"
                            : (queue.oldestAtLeast() ? "at least " : "") + QuantityFormat.time(queue.oldestMillis()),
                    queue.out() < 0 ? "-" : Long.toString(Math.round(queue.out())),
                    queue.leftMillis() <= 0 ? "-" : QuantityFormat.time(queue.leftMillis()),
                    consumers.isEmpty()
                            ? "-"
                            : QuantityFormat.names(
                                    consumers.stream().map(HoldingClient::name).toList()));
        }
        table.print(out);
        out.println();
    }

    private static void print(SpaceOverview overview, PrintWriter out) {
        SpaceOverview.Figures figures = overview.figures();
        out.println(overview.space() + ": " + QuantityFormat.count(figures.entries(), "entry", "entries") + ", "
                + QuantityFormat.bytes(figures.bytes()) + "; "
                + QuantityFormat.count(figures.clients(), "client", "clients") + ", "
                + QuantityFormat.count(figures.waits(), "waiting request", "waiting requests"));
        if (overview.alerts().isEmpty()) {
            out.println("No alerts.");
        }
        Stream.concat(overview.alerts().stream(), overview.doubts().stream()).forEach(alert -> {
            String line = (alert.says() + " " + alert.more()).strip();
            out.println(DeathCertificate.cleaned(line, line.length()));
        });
        out.println();
        var table = new Table("CLASS", "ENTRIES", "SIZE", "WRITTEN/S", "TAKEN/S", "DELAYED", "DEAD");
        overview.classes()
                .forEach(each -> table.add(
                        each.className(),
                        Long.toString(each.entries()),
                        QuantityFormat.bytes(each.bytes()),
                        Long.toString(Math.round(each.written())),
                        Long.toString(Math.round(each.taken())),
                        Long.toString(each.delayed()),
                        Long.toString(each.dead())));
        table.print(out);
        out.println();
        printQueues(overview.queues(), out);
        if (!overview.shared().isEmpty()) {
            var shared = new Table("SHARED", "AS", "OBJECTS", "SIZE", "WAITING");
            overview.shared()
                    .forEach(each -> shared.add(
                            each.name().isEmpty() ? "(shared by a job's tasks)" : each.name(),
                            each.as(),
                            Integer.toString(each.objects()),
                            QuantityFormat.bytes(each.bytes()),
                            Integer.toString(each.waits())));
            shared.print(out);
            out.println();
        }
    }
}
