package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Draws spaces with many entries and classes, and compares each number of their queues with the space's own counts. */
class TrueNumbersTest {
    private static final Map<String, String> REASONS =
            Map.of("a", "no stock", "b", "no street", "c", "no tax rate for order ");
    private static final List<String> KINDS = List.of("a", "a", "a", "a", "a", "b", "b", "c");
    private static final Pattern ESTIMATE = Pattern.compile("≈?([\\d,]+)(?: ± ([\\d,]+)| \\(at most ([\\d,]+)\\))?");

    private final DrivenSpace space = new DrivenSpace();
    private final Map<String, Drawn> classes = new HashMap<>();

    /** One class, and the outcomes of its claims. */
    private final class Drawn {
        final String name;
        final int type;
        final boolean isGrouped;
        final boolean isSelective;
        final Map<String, Long> claimed = new HashMap<>();
        final Map<String, Long> reasons = new HashMap<>();
        final Map<String, String> headsByTenant = new HashMap<>();
        boolean isConsumed;
        boolean isPaused;

        Drawn(String name, Random random) {
            this.name = name;
            this.type = space.define(name);
            this.isGrouped = random.nextBoolean();
            this.isSelective = random.nextBoolean();
        }

        /** The tenants come in turns, in runs, or at random with one that floods the queue. */
        void fill(int size, Random random) {
            int tenants = 1 << random.nextInt(1, 12);
            int order = random.nextInt(3);
            double oldShare = Math.pow(random.nextDouble(), 4);
            space.write(type, size, i -> {
                long tenant = order == 0
                        ? i % tenants
                        : order == 1 ? (long) i * tenants / size : (long) (tenants * Math.pow(random.nextDouble(), 5));
                return DrivenSpace.pack(
                        "t" + tenant,
                        random.nextDouble() < oldShare ? "OLD" : "NEW",
                        KINDS.get(random.nextInt(KINDS.size())));
            });
            for (int i = random.nextInt(3) == 0 ? random.nextInt(size / 20 + 2) : 0; i > 0; i--) {
                space.plan(type, DrivenSpace.pack("later", "NEW", "a"));
            }
        }

        /** Ends the claims in a random order, as concurrent handlers do. */
        void consume(int count, Random random) {
            var claims = new ArrayList<AttemptedEntry>();
            for (int left = count; left > 0; left -= RequestLimits.CLAIMED_ENTRIES) {
                claims.addAll(space.claim(
                        type,
                        DrivenSpace.pack(null, isSelective ? "NEW" : null, null),
                        Math.min(left, RequestLimits.CLAIMED_ENTRIES),
                        isGrouped ? 0 : ClaimRequest.Claim.NO_GROUPS));
            }
            Collections.shuffle(claims, random);
            isConsumed = !claims.isEmpty();
            for (AttemptedEntry claim : claims) {
                String[] values =
                        new String(claim.entry().fields(), StandardCharsets.ISO_8859_1).split("[^A-Za-z0-9]+");
                String kind = values[values.length - 1];
                String state = List.of("dead", "dead", "retrying", "postponed", "running", "")
                        .get(random.nextInt(6));
                String reason = REASONS.get(kind) + (kind.equals("c") ? random.nextInt(1_000, 100_000) : "");
                switch (state) {
                    case "dead" -> space.release(claim, Kind.REJECTED, reason);
                    case "retrying" -> space.release(claim, Kind.FAILED_WITH_DELAY, reason);
                    case "postponed" -> space.release(claim, Kind.POSTPONED, reason);
                    case "" -> space.commit(claim);
                    default -> {}
                }
                claimed.merge(state, 1L, Long::sum);
                reasons.merge(state + REASONS.get(kind), 1L, Long::sum);
                if (isGrouped && !state.isEmpty()) {
                    headsByTenant.put(values[values.length - 3], state);
                }
            }
        }

        /** Returns the true number of entries in each state, with the state of the entry ahead appended. */
        Map<String, Long> states() {
            EntryCounts all = space.count(type, null, null, null);
            Map<String, Long> states = new HashMap<>(claimed);
            states.remove("");
            states.put(
                    "planned",
                    all.delayed() - claimed.getOrDefault("retrying", 0L) - claimed.getOrDefault("postponed", 0L));
            long left = all.ready();
            for (Map.Entry<String, String> head : headsByTenant.entrySet()) {
                if (!isPaused || !head.getValue().equals("running")) {
                    long behind = space.count(type, head.getKey(), isSelective ? "NEW" : null, null)
                            .ready();
                    states.merge("behind" + head.getValue(), behind, Long::sum);
                    left -= behind;
                }
            }
            long unwanted = isConsumed && isSelective && !isPaused
                    ? space.count(type, null, "OLD", null).ready()
                    : 0;
            states.put("unwanted", unwanted);
            states.put(isPaused ? "paused" : isConsumed ? "busy" : "data", left - unwanted);
            return states;
        }
    }

    /** Returns seeds with the numbers of entries and classes. The large spaces belong to the runs with all seeds. */
    static Stream<Arguments> spaces() {
        Stream<Arguments> small = Stream.of(
                arguments(1, 3_000, 4),
                arguments(2, 7_000, 1),
                arguments(3, 30_000, 1),
                arguments(4, 40_000, 6),
                arguments(5, 40_000, 300),
                arguments(6, 20_000, 1_100));
        Stream<Arguments> large = Stream.of(
                arguments(11, 1_000_000, 1),
                arguments(12, 1_000_000, 1),
                arguments(13, 1_000_000, 3),
                arguments(14, 1_000_000, 40),
                arguments(15, 1_000_000, 2_000),
                arguments(16, 100_000, 2_000));
        return Boolean.getBoolean("gridspace.test.sample") ? small : Stream.concat(small, large);
    }

    @ParameterizedTest(name = "seed {0}: {1} entries in {2} classes")
    @MethodSource("spaces")
    void numbers_ofRandomSpaces_areExactOrWithinTheirErrors(long seed, int entries, int classCount) {
        var random = new Random(seed);
        double[] shares =
                random.doubles(classCount).map(each -> Math.pow(each, 6)).toArray();
        double sum = Arrays.stream(shares).sum();
        for (int i = 0; i < classCount; i++) {
            var drawn = new Drawn("shop.Class" + i, random);
            int size = 1 + (int) ((entries - classCount) * shares[i] / sum);
            drawn.fill(size, random);
            if (i == 0 || random.nextInt(4) > 0) {
                drawn.consume(1 + random.nextInt(Math.min(size, 60_000)), random);
            }
            drawn.isPaused = i > 0 && random.nextInt(8) == 0;
            if (drawn.isPaused) {
                space.pause(drawn.name);
            }
            classes.put(drawn.name, drawn);
        }

        space.pass(1_000);
        QueueMonitor.Result shown = space.poll();

        assertThat(shown.queues())
                .extracting(QueueSummary::className)
                .containsExactlyInAnyOrderElementsOf(classes.keySet());
        assertThat(space.figures().types()).hasSize(classCount);
        shown.queues().forEach(queue -> check(queue, classes.get(queue.className())));
        if (entries <= 7_000) {
            assertThat(shown.queues()).allMatch(queue -> queue.account().error() == 0);
        }
        checkProblems(shown);
        checkWork();
    }

    private void check(QueueSummary queue, Drawn drawn) {
        EntryCounts all = space.count(drawn.type, null, null, null);
        QueueAccount account = queue.account();
        assertThat(new EntryCounts(queue.allReady(), queue.held(), queue.delayed(), queue.dead()))
                .isEqualTo(all);
        assertThat(account.entries()).isEqualTo(all.ready() + all.held() + all.delayed() + all.dead());

        Map<String, Long> states = drawn.states();
        long behind = Stream.of("dead", "retrying", "postponed")
                .mapToLong(ahead -> states.getOrDefault("behind" + ahead, 0L))
                .sum();
        assertThat(queue.behind()).as("behind in %s", drawn.name).isCloseTo(behind, within(account.error()));
        for (QueueAccount.Share share : account.states()) {
            Long actual = states.remove(share.state() + share.ahead());
            check(account, share, share.count(), share.error(), actual == null ? 0 : actual);
        }
        assertThat(states.values())
                .as("unlisted %s of %s", states, account)
                .allMatch(count -> count <= account.error());
        for (QueueAccount.Key key : account.keys()) {
            String tenant = key.value().substring(1, key.value().length() - 1);
            check(
                    account,
                    key,
                    key.count(),
                    key.error(),
                    space.count(drawn.type, tenant, null, null).ready());
        }
        for (QueueAccount.Reason reason : account.reasons()) {
            check(
                    account,
                    reason,
                    reason.count(),
                    reason.error(),
                    drawn.reasons.get(reason.state() + reason.text().replaceAll("\\d", "")));
        }
    }

    private static void check(QueueAccount account, Object figure, long count, long error, long actual) {
        assertThat(count).as(() -> figure + " of " + account).isCloseTo(actual, within(error));
        assertThat(error == 0 || !account.exact()).as("%s is marked", figure).isTrue();
        assertThat(Long.toString(count).replaceAll("0+$", "").length())
                .as("the significant digits of %s", figure)
                .isLessThanOrEqualTo(
                        error == 0
                                ? 19
                                : Math.max(
                                        1,
                                        Long.toString(count).length()
                                                - Long.toString(error).length()
                                                + 2));
    }

    /** Each class with a dead entry has a problem, whatever the number of classes and problems, and these classes come first. */
    private void checkProblems(QueueMonitor.Result shown) {
        List<String> withDead = shown.queues().stream()
                .filter(queue -> queue.dead() > 0)
                .map(QueueSummary::className)
                .toList();
        assertThat(shown.classesWithProblems()).containsAll(withDead);
        assertThat(shown.queues().subList(0, shown.classesWithProblems().size()))
                .noneMatch(queue -> queue.cause().isEmpty());
        for (Finding problem : shown.problems()) {
            Map<String, Long> states = classes.get(problem.className()).states();
            checkSentence(problem, " (?:Class\\d+ )?entries are dead", states.get("dead"));
            checkSentence(problem, " entries wait behind dead", states.getOrDefault("behinddead", 0L));
        }
    }

    private static void checkSentence(Finding problem, String words, long actual) {
        Matcher found = Pattern.compile(ESTIMATE + words).matcher(problem.title() + " " + problem.evidence());
        while (found.find()) {
            long count = number(found.group(1));
            long error = found.group(2) == null ? 0 : number(found.group(2));
            assertThat(actual)
                    .as("%s", problem)
                    .isBetween(
                            found.group(3) == null ? count - error : 0,
                            found.group(3) == null ? count + error : number(found.group(3)));
        }
    }

    private static long number(String text) {
        return Long.parseLong(text.replace(",", ""));
    }

    /** The space does nothing else while it answers a page. */
    private void checkWork() {
        int after = 0;
        do {
            long examined = space.examinedEntries();
            after = space.page(after).next();
            assertThat(space.examinedEntries() - examined).isLessThan(100_000);
        } while (after != 0);
    }
}
