package org.gridspace.webui.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.access.Right;
import org.gridspace.admin.queue.OperationCounter;
import org.gridspace.insight.Answer;
import org.gridspace.keys.Member;
import org.gridspace.server.net.LocalReplica;
import org.jspecify.annotations.Nullable;

/** Reports the spaces that this process hosts. It opens no session, and needs no rights in these spaces. Thread-safe. */
public final class HostMetrics {
    private static final long TIMEOUT_SECONDS = 2;

    /** The counters by space name, so that they keep growing when a space is restarted. */
    private final Map<String, OperationCounter> counters = new HashMap<>();

    /**
     * Reports the replicas of those spaces that a member may read. Of several replicas with the same name, only the
     * first is reported.
     *
     * @param reader the member, or null to report all spaces
     */
    public synchronized void report(Scrape scrape, List<LocalReplica> replicas, @Nullable Member reader) {
        var byName = new HashMap<String, LocalReplica>();
        replicas.forEach(replica -> byName.putIfAbsent(replica.name(), replica));
        for (LocalReplica replica : byName.values()) {
            if (reader == null || replica.permits().of(reader).contains(Right.READ)) {
                report(scrape, replica);
            }
        }
    }

    private void report(Scrape scrape, LocalReplica replica) {
        Optional<Answer.Figures> figures;
        try {
            figures = replica.figures()
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            return; // the replica is closing or its thread is blocked, so nothing is known
        }
        scrape.set(Metric.SPACE_LEADER, figures.isPresent() ? 1 : 0, replica.name());
        if (figures.isPresent()) {
            OperationCounter counter = counters.computeIfAbsent(replica.name(), name -> new OperationCounter());
            SpaceMetrics.report(scrape, replica.name(), counter.update(figures.get(), "", System.nanoTime()));
        }
    }
}
