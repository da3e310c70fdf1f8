package org.gridspace.client;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.client.consumer.QueryReach;
import org.gridspace.common.QuantityFormat;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;

/** Finds the waiting entries of a space that the consumers of this process cannot get. Thread-safe. */
final class StrandedEntries {
    private static final System.Logger LOG = System.getLogger(EntryConsumer.class.getName());

    /** The time in which the program's other consumers can start, one of which may convert the older entries. */
    private static final long OTHER_CONSUMERS_MILLIS = 1_000;

    private static final int MAX_WARNINGS = 10;
    private static final int MAX_TEXT_CHARS = 300;
    private static final String GUIDE = "; see docs/guides/entry-classes.md#find-stranded-entries";

    private final SpaceClient client;
    private final int level;

    StrandedEntries(SpaceClient client, int level) {
        this.client = client;
        this.level = level;
    }

    /** Warns of the entries that seem to be meant for a consumer, but that it cannot see or group. Neither blocks nor fails. */
    void report(ConsumerCore<?> consumer) {
        QueryReach reach = consumer.query.reach(level);
        if (reach.type().isBookkeeping()) {
            return;
        }
        var unused = waiting()
                .thenApply(waiting -> warnings(reach, waiting)) // at once, because a converting consumer may end soon
                .thenAcceptBoth(
                        consumer.ended().copy().completeOnTimeout(null, OTHER_CONSUMERS_MILLIS, TimeUnit.MILLISECONDS),
                        (warnings, ignored) -> warnings.stream()
                                .filter(this::applies)
                                .limit(MAX_WARNINGS)
                                .forEach(warning -> consumer.log.tell(warning.text() + GUIDE)))
                .whenComplete((done, problem) -> {
                    if (problem != null) { // for example without the right to read
                        LOG.log(Level.DEBUG, consumer + " cannot look for entries that it cannot see", problem);
                    }
                });
    }

    /** @param isRemedy tells whether another consumer's query makes the warning unnecessary */
    private record Warning(String text, Predicate<QueryReach> isRemedy) {}

    private boolean applies(Warning warning) {
        return queries().noneMatch(warning.isRemedy());
    }

    private List<Warning> warnings(QueryReach reach, Map<EntryType, Answer.TypeFigures> waiting) {
        List<Warning> all = new ArrayList<>();
        waiting.forEach((type, figures) -> {
            // A consumer with conditions shows that another class is in use, but may miss some entries of this one.
            boolean isOwnClass = type.isOrExtends(reach.type().className());
            reach.obstacle(type)
                    .ifPresent(why -> all.add(new Warning(
                            "cannot see " + describe(type, figures, why)
                                    + ". Such entries stay in the space until another consumer takes them",
                            other -> isOwnClass ? other.findsAll(type) : other.finds(type))));
            reach.lackOfGroup(type)
                    .ifPresent(why -> all.add(new Warning(
                            "cannot group " + describe(type, figures, why)
                                    + ". It handles such entries without regard to their groups",
                            other -> false)));
        });
        return all.stream().filter(this::applies).toList();
    }

    private static String describe(EntryType type, Answer.TypeFigures figures, String why) {
        return QuantityFormat.count(figures.entries() - figures.dead(), "waiting entry", "waiting entries") + " of "
                + Texts.cleaned(type.className(), MAX_TEXT_CHARS) + ", because " + Texts.cleaned(why, MAX_TEXT_CHARS);
    }

    /** Implements {@link SpaceClients#dueWithoutConsumer}. */
    CompletableFuture<Map<String, Long>> dueWithoutConsumer() {
        return waiting().thenApply(waiting -> {
            Map<String, Long> due = new TreeMap<>();
            waiting.forEach((type, figures) -> {
                if (figures.entries() > figures.held() && queries().noneMatch(query -> query.finds(type))) {
                    due.merge(type.className(), figures.entries() - figures.held(), Long::sum);
                }
            });
            return due;
        });
    }

    private Stream<QueryReach> queries() {
        return ClaimSource.consumersOf(client.address().spaceId()).stream().map(each -> each.query.reach(level));
    }

    /** Returns the figures of the application's types that have entries other than dead ones. */
    private CompletableFuture<Map<EntryType, Answer.TypeFigures>> waiting() {
        var space = new SpaceQueries(client);
        return space.look(new Question.Figures(), Answer.Figures.class).thenCompose(figures -> {
            List<Answer.TypeFigures> waiting = figures.types().stream()
                    .filter(each -> each.entries() > each.dead())
                    .toList();
            return space.typesOf(waiting.stream().map(Answer.TypeFigures::type).toList())
                    .thenApply(types -> {
                        Map<EntryType, Answer.TypeFigures> byType = new LinkedHashMap<>();
                        waiting.forEach(each -> byType.put(types.get(each.type()), each));
                        byType.keySet().removeIf(type -> type.isJobEntry() || type.isBookkeeping());
                        return byType;
                    });
        });
    }
}
