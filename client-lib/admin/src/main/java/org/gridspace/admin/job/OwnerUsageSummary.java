package org.gridspace.admin.job;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.job.Share;

/**
 * The CPU time that one owner has used on one worker or on all workers. Times are in milliseconds. Immutable.
 *
 * @param worker the display name of the worker, or empty for all workers
 * @param owner the display name of the owner
 * @param weight the owner's fair-share weight, or 0 if it differs between workers
 * @param percent the owner's share of the recent usage
 */
public record OwnerUsageSummary(
        String worker, String owner, int weight, long recentMillis, int percent, long totalMillis, long owedMillis) {
    /** Returns the usage of each owner on one worker. */
    public static List<OwnerUsageSummary> of(String worker, Map<String, String> attributes) {
        return lines(worker, Share.of(attributes));
    }

    /** Returns the usage of each owner, summed over all workers. */
    public static List<OwnerUsageSummary> ofAll(List<GridWorker> workers) {
        Map<String, Share> sums = new HashMap<>();
        workers.stream()
                .flatMap(worker -> Share.of(worker.attributes()).stream())
                .forEach(share -> sums.merge(
                        share.owner().key(),
                        share,
                        (one, other) -> new Share(
                                one.owner(),
                                one.weight() == other.weight() ? one.weight() : 0,
                                one.recentMillis() + other.recentMillis(),
                                one.totalMillis() + other.totalMillis(),
                                one.owedMillis() + other.owedMillis())));
        return lines("", sums.values());
    }

    private static List<OwnerUsageSummary> lines(String worker, Collection<Share> shares) {
        double all =
                Math.max(1, shares.stream().mapToDouble(Share::recentMillis).sum());
        return shares.stream()
                .sorted(Comparator.comparingLong(Share::recentMillis).reversed())
                .map(share -> new OwnerUsageSummary(
                        worker,
                        share.owner().toString(),
                        share.weight(),
                        share.recentMillis(),
                        (int) Math.round(100 * (share.recentMillis() / all)),
                        share.totalMillis(),
                        share.owedMillis()))
                .toList();
    }
}
