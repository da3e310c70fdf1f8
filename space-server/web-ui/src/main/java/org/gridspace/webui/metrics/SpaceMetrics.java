package org.gridspace.webui.metrics;

import java.util.List;
import java.util.function.ToLongFunction;
import org.gridspace.admin.queue.OperationCounter;
import org.gridspace.admin.queue.QueueAccount;
import org.gridspace.admin.queue.QueueCause;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.insight.Answer;

/** Reports the figures of a space, which consoles and hosts export under the same names. Stateless. */
final class SpaceMetrics {
    private static final int MAX_CLASSES = 100;

    private SpaceMetrics() {}

    static void report(Scrape scrape, String space, OperationCounter.Reading reading) {
        Answer.Figures figures = reading.figures();
        scrape.set(Metric.SPACE_ENTRIES, sum(figures, Answer.TypeFigures::entries), space);
        scrape.set(Metric.SPACE_DELAYED_ENTRIES, sum(figures, Answer.TypeFigures::delayed), space);
        scrape.set(Metric.SPACE_DEAD_ENTRIES, sum(figures, Answer.TypeFigures::dead), space);
        scrape.set(Metric.SPACE_ENTRY_BYTES, sum(figures, Answer.TypeFigures::bytes), space);
        scrape.set(Metric.SPACE_OPERATIONS_TOTAL, reading.total().written(), space, "write");
        scrape.set(Metric.SPACE_OPERATIONS_TOTAL, reading.total().taken(), space, "take");
        scrape.set(Metric.SPACE_OPERATIONS_TOTAL, reading.total().read(), space, "read");
        scrape.set(Metric.SPACE_SESSIONS, figures.clients(), space);
        scrape.set(Metric.SPACE_BLOCKED_REQUESTS, figures.waits(), space);
        scrape.set(Metric.SPACE_TRANSACTIONS, figures.transactions(), space);
        scrape.set(Metric.SPACE_HEAP_USED_BYTES, figures.heapUsed(), space);
        scrape.set(Metric.SPACE_HEAP_LIMIT_BYTES, figures.heapMost(), space);
        if (figures.diskSize() > 0) {
            scrape.set(Metric.SPACE_DISK_FREE_BYTES, figures.diskFree(), space);
            scrape.set(Metric.SPACE_DISK_SIZE_BYTES, figures.diskSize(), space);
        }
    }

    /** Reports the problems of all classes, and the figures of the first. Unknown figures are left out. */
    static void reportQueues(Scrape scrape, String space, SpaceOverview overview) {
        List<QueueSummary> queues = overview.queues();
        overview.alerts().stream()
                .filter(alert -> QueueCause.of(alert).isPresent())
                .forEach(alert -> scrape.set(Metric.CLASS_PROBLEM, 1, space, alert.className(), alert.cause()));
        scrape.set(Metric.SPACE_OMITTED_CLASSES, Math.max(0, queues.size() - MAX_CLASSES), space);
        for (QueueSummary queue : queues.subList(0, Math.min(queues.size(), MAX_CLASSES))) {
            String name = queue.className();
            scrape.set(Metric.CLASS_ENTRIES, queue.ready(), space, name, "ready");
            scrape.set(Metric.CLASS_ENTRIES, queue.behind(), space, name, QueueAccount.BEHIND);
            scrape.set(Metric.CLASS_ENTRIES, queue.held(), space, name, "held");
            scrape.set(Metric.CLASS_ENTRIES, queue.delayed(), space, name, "delayed");
            scrape.set(Metric.CLASS_ENTRIES, queue.dead(), space, name, "dead");
            scrape.set(Metric.CLASS_ACCOUNT_ERROR_ENTRIES, queue.account().error(), space, name);
            scrape.set(Metric.CLASS_BYTES, queue.account().bytes(), space, name);
            QueueAccount.STATES.forEach(state ->
                    scrape.set(Metric.CLASS_ACCOUNT_ENTRIES, queue.account().count(state), space, name, state));
            scrape.set(Metric.CLASS_OLDEST_READY_AGE_SECONDS, queue.oldestMillis() / 1e3, space, name);
            setIfKnown(scrape, Metric.CLASS_ENTRIES_PER_SECOND, queue.in(), space, name, "in");
            setIfKnown(scrape, Metric.CLASS_ENTRIES_PER_SECOND, queue.out(), space, name, "out");
            scrape.set(Metric.CLASS_CONSUMERS, queue.consumers().size(), space, name);
            setIfKnown(scrape, Metric.CLASS_DRAIN_SECONDS, queue.leftMillis() / 1e3, space, name);
            scrape.set(Metric.CLASS_MOST_RETURNS, queue.returns(), space, name);
            QueueSummary.Totals totals = queue.totals();
            scrape.set(Metric.CLASS_EVENTS_TOTAL, totals.written(), space, name, "written");
            scrape.set(Metric.CLASS_EVENTS_TOTAL, totals.finished(), space, name, "finished");
            scrape.set(Metric.CLASS_EVENTS_TOTAL, totals.failed(), space, name, "failed");
            scrape.set(Metric.CLASS_EVENTS_TOTAL, totals.died(), space, name, "died");
            scrape.set(Metric.CLASS_PAUSED, queue.pausedClass().isEmpty() ? 0 : 1, space, name);
            scrape.set(Metric.CLASS_BLOCKED_GROUPS, queue.blockedGroups(), space, name);
        }
    }

    private static void setIfKnown(Scrape scrape, Metric metric, double value, String... labels) {
        if (value >= 0) {
            scrape.set(metric, value, labels);
        }
    }

    private static long sum(Answer.Figures figures, ToLongFunction<Answer.TypeFigures> figure) {
        return figures.types().stream().mapToLong(figure).sum();
    }
}
