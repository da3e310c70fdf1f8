package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.admin.field.ConditionFormat;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;

/**
 * Tracks the blocked requests of a space and why they are blocked. Identical requests from one program form a group. A
 * few groups are analyzed at a time, starting with those that have never been analyzed. A diagnosis is cached even
 * while no request of its group is blocked, because many clients repeat the same request.
 */
public final class BlockedRequestMonitor {
    public static final int MAX_FETCHED = 2_048;
    private static final int MAX_CONCURRENT_ANALYSES = 8;
    private static final int MAX_CACHED = 2 * MAX_FETCHED;
    private static final long FRESH_MILLIS = 10_000;
    private static final long RETENTION_MILLIS = 60_000;

    private final BiFunction<SpaceClient, Answer.Explanation, CompletableFuture<WaitDiagnosis>> diagnoser;
    private final ClientNameCache names;
    private final Map<String, CachedDiagnosis> verdicts = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> pending =
            new ConcurrentHashMap<>(); // a busy space may answer slowly
    /** Since when each group has been in every listing. A client may repeat a request with a short timeout. */
    private Map<String, Long> listedSince = Map.of();

    private volatile List<BlockedRequestSummary> lines = List.of();
    private volatile int doubtful;

    /** A diagnosis, and whether it proves that the wait is normal. */
    private record CachedDiagnosis(Finding verdict, boolean provesNormal, long atMillis) {
        static CachedDiagnosis of(Finding verdict, Answer.Explanation found, long atMillis) {
            boolean isComplete = found.fits() > 0
                    || found.proof().whole() && found.asked().wanted().size() == 1;
            return new CachedDiagnosis(verdict, isComplete && !verdict.level().equals(Finding.BAD), atMillis);
        }
    }

    /** The groups of blocked requests, and whether the list is complete. */
    private record Listing(List<Group> groups, boolean isWhole) {
        int count() {
            return groups.stream().mapToInt(group -> group.count).sum();
        }
    }

    /** Identical requests from one program. */
    private static final class Group {
        private final Answer.Wait first;
        private final String who;
        private final String wanted;
        private final boolean isInternal;
        private final boolean isConnected;
        private int count;

        Group(Answer.Wait first, String who, String wanted, boolean isInternal, boolean isConnected) {
            this.isConnected = isConnected;
            this.first = first;
            this.who = who;
            this.wanted = wanted;
            this.isInternal = isInternal;
        }

        /**
         * Returns the key of the group. It includes a hash of the values, because the displayed values are truncated.
         */
        String key() {
            return who + "\n" + wanted + "\n" + hash(first) + " " + isConnected;
        }

        private static int hash(Answer.Wait wait) {
            int hash = 0;
            for (Answer.Wanted each : wait.wanted()) {
                for (Answer.Demand demand : each.demands()) {
                    hash = 31 * hash
                            + 31 * demand.value().length()
                            + Arrays.hashCode(demand.value().shown());
                }
            }
            return hash;
        }
    }

    public BlockedRequestMonitor(
            BiFunction<SpaceClient, Answer.Explanation, CompletableFuture<WaitDiagnosis>> diagnoser,
            ClientNameCache names) {
        this.diagnoser = diagnoser;
        this.names = names;
    }

    public List<BlockedRequestSummary> lines() {
        return lines;
    }

    /** Returns the number of requests in the lines that meet a condition. */
    public int count(Predicate<BlockedRequestSummary> condition) {
        return lines.stream()
                .filter(condition)
                .mapToInt(BlockedRequestSummary::count)
                .sum();
    }

    public void refresh(SpaceClient space, Answer.Figures figures) throws Exception {
        long now = figures.nowMillis();
        Listing listing = figures.waits() == 0 ? new Listing(List.of(), true) : listing(space);
        List<Group> groups = listing.groups;
        listedSince = groups.stream()
                .collect(Collectors.toMap(Group::key, group -> listedSince.getOrDefault(group.key(), now)));
        groups.stream()
                .filter(group -> isDue(group, now))
                .sorted(Comparator.comparingLong(this::analyzedAt).thenComparing(group -> group.isInternal))
                .limit(Math.max(0, MAX_CONCURRENT_ANALYSES - pending.size()))
                .forEach(group -> explain(space, group, now));
        Answers.awaitAll(pending.values());
        if (verdicts.size() > MAX_CACHED) {
            verdicts.keySet().retainAll(groups.stream().map(Group::key).toList());
        }
        verdicts.values().removeIf(known -> now - known.atMillis > RETENTION_MILLIS);
        List<BlockedRequestSummary> seen = new ArrayList<>();
        groups.forEach(group -> seen.add(line(group, now)));
        seen.sort(Comparator.comparing(BlockedRequestSummary::isRoutine)
                .thenComparingInt(line -> Finding.rank(line.level()))
                .thenComparing(Comparator.comparingLong(BlockedRequestSummary::sinceMillis)
                        .reversed()));
        lines = List.copyOf(seen);
        int unlisted = listing.isWhole ? 0 : Math.max(1, figures.waits() - listing.count());
        doubtful = unlisted
                + groups.stream()
                        .filter(group -> isDoubtful(group, now))
                        .mapToInt(group -> group.count)
                        .sum();
    }

    /** Returns the number of requests whose wait was not proven to be normal at the last poll. */
    public int doubtful() {
        return doubtful;
    }

    /** A new request is not stuck, and the verdicts of the jobs cover the grid's own requests. */
    private boolean isDoubtful(Group group, long now) {
        CachedDiagnosis known = verdicts.get(group.key());
        if (group.isInternal) {
            return known != null && known.verdict.level().equals(Finding.BAD);
        }
        return known == null ? isLong(group, now) : !known.provesNormal;
    }

    private boolean isLong(Group group, long now) {
        long since = Math.min(group.first.sinceMillis(), listedSince.getOrDefault(group.key(), now));
        return now - since >= BlockedRequestSummary.NEW_MILLIS;
    }

    private boolean isDue(Group group, long now) {
        return isLong(group, now) && now - analyzedAt(group) >= FRESH_MILLIS && !pending.containsKey(group.key());
    }

    private long analyzedAt(Group group) {
        CachedDiagnosis known = verdicts.get(group.key());
        return known == null ? 0 : known.atMillis;
    }

    /** Starts analyzing a group. A result that arrives late is shown after the next poll. */
    private void explain(SpaceClient space, Group group, long now) {
        CompletableFuture<Void> explained = space.queries()
                .look(new Question.Explain(group.first.number()), Answer.class)
                .thenCompose(answer -> answer instanceof Answer.Explanation explanation
                        ? diagnoser
                                .apply(space, explanation)
                                .thenAccept(verdict -> verdicts.put(
                                        group.key(), CachedDiagnosis.of(verdict.finding(), explanation, now)))
                        : CompletableFuture.completedFuture(null));
        pending.put(group.key(), explained);
        explained.whenComplete((nothing, problem) -> pending.remove(group.key()));
    }

    /** Returns whether all requests that have waited for some time have been analyzed. */
    public boolean isComplete() {
        return lines.stream()
                .noneMatch(line -> line.says().isEmpty()
                        && (line.sinceMillis() < 0 || line.sinceMillis() >= BlockedRequestSummary.NEW_MILLIS));
    }

    private Listing listing(SpaceClient space) throws Exception {
        Map<String, Group> groups = new LinkedHashMap<>();
        long after = 0;
        boolean end = false;
        for (int looked = 0; !end && looked < MAX_FETCHED; looked += Question.MOST_LINES) {
            Answer.Waiting page = Answers.get(space.queries().look(new Question.Waits(after), Answer.Waiting.class));
            List<Integer> numbers = page.waits().stream()
                    .flatMap(wait -> wait.wanted().stream())
                    .map(Answer.Wanted::type)
                    .distinct()
                    .toList();
            Map<Integer, EntryType> types = Answers.get(space.queries().typesOf(numbers));
            for (Answer.Wait wait : page.waits()) {
                boolean isInternal = wait.wanted().stream()
                        .allMatch(each ->
                                types.getOrDefault(each.type(), EntryType.ANY).isJobEntry());
                Answer.Client client = names.client(wait.client());
                boolean isConnected = client == null || client.connected();
                var group = new Group(wait, names.of(wait.client()), wanted(wait, types), isInternal, isConnected);
                groups.computeIfAbsent(group.key(), key -> group).count++;
                after = wait.number();
            }
            end = page.end();
        }
        return new Listing(List.copyOf(groups.values()), end);
    }

    private static String wanted(Answer.Wait wait, Map<Integer, EntryType> types) {
        List<String> each = wait.wanted().stream()
                .map(wanted -> EntryType.simpleName(
                                types.getOrDefault(wanted.type(), EntryType.ANY).className())
                        + " · " + ConditionFormat.brief(wanted.demands()))
                .toList();
        return (wait.takes() ? "take " : "read ") + String.join(" or ", each);
    }

    private BlockedRequestSummary line(Group group, long now) {
        CachedDiagnosis known = verdicts.get(group.key());
        long since = group.first.sinceMillis();
        long until = group.first.untilMillis();
        return new BlockedRequestSummary(
                group.first.number(),
                group.count,
                group.who,
                group.wanted,
                since == 0 ? -1 : Math.max(0, now - since),
                until == Long.MAX_VALUE ? -1 : Math.max(0, until - now),
                known == null ? "" : known.verdict.level(),
                known == null ? "" : known.verdict.title(),
                group.isInternal);
    }
}
