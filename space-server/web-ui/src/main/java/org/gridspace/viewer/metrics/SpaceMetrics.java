package org.gridspace.viewer.metrics;

import java.util.function.ToLongFunction;
import org.gridspace.insight.Answer;
import org.gridspace.viewer.model.OperationCounter;

/** Reports the figures of a space, which consoles and hosts export under the same names. Stateless. */
final class SpaceMetrics {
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

    private static long sum(Answer.Figures figures, ToLongFunction<Answer.TypeFigures> figure) {
        return figures.types().stream().mapToLong(figure).sum();
    }
}
