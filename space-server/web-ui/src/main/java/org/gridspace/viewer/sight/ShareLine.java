package org.gridspace.viewer.sight;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.job.Share;

/**
 * What one owner has had of one worker, or of all. Times are processor time in milliseconds. Immutable.
 *
 * @param worker as people call it; empty for all
 * @param owner as people call it
 * @param weight 0 if it differs among the workers
 * @param percent its part of all that was used there of late
 */
public record ShareLine(
        String worker, String owner, int weight, long recentMillis, int percent, long totalMillis, long owedMillis) {
    /** Those of one worker. */
    public static List<ShareLine> of(String worker, Map<String, String> attributes) {
        return lines(worker, Share.of(attributes));
    }

    /** Those of all together. */
    public static List<ShareLine> ofAll(List<GridWorker> workers) {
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

    private static List<ShareLine> lines(String worker, Collection<Share> shares) {
        double all =
                Math.max(1, shares.stream().mapToDouble(Share::recentMillis).sum());
        return shares.stream()
                .sorted(Comparator.comparingLong(Share::recentMillis).reversed())
                .map(share -> new ShareLine(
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
