package org.gridspace.cli.command.queue;

import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.queue.Estimate;
import org.gridspace.admin.queue.QueueAccount;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.failure.DeathCertificate;

/** Prints the problems, queues and schedules of spaces, as the console's first page shows them. Stateless. */
final class QueuePrinter {
    private QueuePrinter() {}

    static void printJson(List<SpaceOverview> spaces, PrintWriter out) {
        List<?> all = spaces.stream()
                .map(each -> Json.object(
                        "space",
                        each.space(),
                        "alerts",
                        each.alerts(),
                        "doubts",
                        each.doubts(),
                        "queues",
                        each.queues(),
                        "schedules",
                        each.schedules()))
                .toList();
        Json.print(out, Json.object("spaces", all));
    }

    static void print(List<SpaceOverview> spaces, PrintWriter out) {
        var queues = new Table(
                "SPACE",
                "QUEUE",
                "READY",
                "OLDEST",
                "IN/S",
                "OUT/S",
                "FAILED/S",
                "EMPTY IN",
                "HELD",
                "DELAYED",
                "DEAD",
                "SIZE",
                "CONSUMERS",
                "FROM",
                "STATE");
        var schedules = new Table("SPACE", "SCHEDULE", "TIMES", "NEXT");
        for (SpaceOverview space : spaces) {
            List<Finding> findings = SpaceSample.findingsOf(space)
                    .filter(each -> !each.page().equals("waits")) // the doubt about requests that are not analyzed yet
                    .toList();
            if (spaces.size() > 1 && !findings.isEmpty()) {
                out.println(Texts.cleaned(space.space(), DeathCertificate.MAX_LINE) + ":");
            }
            SpaceSample.printFindings(findings, out);
            space.queues().stream()
                    .sorted(Comparator.comparing(QueueSummary::name))
                    .forEach(queue -> add(space.space(), queue, queues));
            space.schedules()
                    .forEach(each -> schedules.add(
                            space.space(),
                            each.name(),
                            each.times(),
                            Instant.ofEpochMilli(each.dueMillis()) + (each.leftMillis() == 0 ? " (due)" : "")));
        }
        if (spaces.stream().allMatch(space -> space.alerts().isEmpty())) {
            out.println("No problem found.");
        }
        out.println();
        queues.print(out);
        if (spaces.stream().anyMatch(space -> !space.schedules().isEmpty())) {
            out.println();
            schedules.print(out);
        }
    }

    private static void add(String space, QueueSummary queue, Table table) {
        List<String> sources = queue.sources().stream()
                .map(each -> each.program() ? each.name() : EntryType.simpleName(each.name()))
                .toList();
        table.add(
                space,
                queue.name(),
                Long.toString(queue.allReady()),
                queue.data() ? "-" : SpaceSample.oldest(queue),
                rate(queue.in()),
                rate(queue.out()),
                rate(queue.failures()),
                SpaceSample.left(queue),
                Long.toString(queue.held()),
                Long.toString(queue.delayed()),
                Long.toString(queue.dead()),
                QuantityFormat.bytes(queue.account().bytes()),
                SpaceSample.consumers(queue),
                sources.isEmpty() ? "-" : QuantityFormat.names(sources),
                stateOf(queue));
    }

    private static String rate(double perSecond) {
        return perSecond < 0 ? "-" : QuantityFormat.rate(perSecond);
    }

    private static String stateOf(QueueSummary queue) {
        List<String> words = new ArrayList<>();
        for (QueueAccount.Share share : queue.account().states()) {
            words.add(((share.error() == 0 ? share.count() : new Estimate(share.count(), share.error())) + " "
                            + share.state() + " " + share.ahead())
                    .strip());
        }
        words.add(queue.pausedClass().isEmpty() || queue.account().count("paused") > 0 ? "" : "paused");
        words.add(queue.limit().isEmpty() ? "" : "limit " + queue.limit());
        words.removeIf(String::isEmpty);
        return words.isEmpty() ? "-" : String.join(", ", words);
    }
}
