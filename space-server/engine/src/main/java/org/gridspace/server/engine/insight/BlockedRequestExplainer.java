package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.WatcherBucket;
import org.gridspace.server.engine.session.BlockedRequest;
import org.gridspace.server.engine.session.Transaction;
import org.gridspace.server.engine.work.SpaceState;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.MatchKind;

/**
 * Explains why a request is blocked, or why a hypothetical request would be. It first gathers the facts that are known
 * without examining entries, and then starts a {@link BlockedRequestScan} to find the remaining facts. Confined to the
 * engine's thread.
 */
final class BlockedRequestExplainer {
    private static final int MAX_TYPES = 16;
    private static final int MAX_COMPARISONS = 20_000;

    private final SpaceState state;
    private final EntryStore store;
    private final InspectionMetadata metadata;
    private final Function<TypeNode, Answer.TypeFigures> figures;

    BlockedRequestExplainer(
            SpaceState state, InspectionMetadata metadata, Function<TypeNode, Answer.TypeFigures> figures) {
        this.state = state;
        this.store = state.store();
        this.metadata = metadata;
        this.figures = figures;
    }

    /** Returns a description of a blocked request for display. */
    Answer.Wait describe(BlockedRequest wait) {
        return describe(wait, wait.patterns());
    }

    private Answer.Wait describe(BlockedRequest wait, List<CompiledTemplate> patterns) {
        Transaction transaction = wait.transaction();
        return new Answer.Wait(
                wait.order(),
                wait.session().number(),
                wait.parameters().takes(),
                wait.parameters().kind().ifExists(),
                Math.max(1, wait.parameters().maxEntries()),
                transaction == null ? 0 : transaction.id(),
                metadata.waitBegan(wait.order()),
                wait.deadlineMillis(),
                patterns.stream()
                        .map(pattern -> QueryPredicates.of(pattern).describe())
                        .toList());
    }

    /** Starts to find out why a request is blocked. */
    InspectionTask explain(Question.Explain question, EntryRowFactory rowFactory) {
        BlockedRequest wait = state.waits().get(question.request());
        if (wait == null) {
            return InspectionTask.answered(new Answer.Gone());
        }
        List<CompiledTemplate> patterns = lockedMatchFirst(wait);
        QueryPredicates query = QueryPredicates.of(patterns.get(0));
        return new BlockedRequestScan(
                state,
                rowFactory,
                DiagnosedRequest.of(wait),
                query,
                () -> baseExplanation(describe(wait, patterns), query, before(wait)));
    }

    /** Starts to find out why a hypothetical request would be blocked. */
    InspectionTask explainHypothetical(Question.Foresee question, EntryRowFactory rowFactory) {
        QueryPredicates query =
                QueryPredicates.ofRequest(question.filter(), state.types().nodes());
        var requester = new DiagnosedRequest(0, question.takes(), null);
        var wait = new Answer.Wait(0, 0, question.takes(), false, 1, 0, 0, SpaceTime.NEVER, List.of(query.describe()));
        return new BlockedRequestScan(state, rowFactory, requester, query, () -> baseExplanation(wait, query, 0));
    }

    private Answer.Explanation baseExplanation(Answer.Wait asked, QueryPredicates query, int before) {
        return new Answer.Explanation(
                asked, 0, 0, List.of(), 0, List.of(), List.of(), 0, similarTypes(query), before, Answer.Proof.NONE);
    }

    /** Returns the request's templates. If one of them matches a locked entry, it is moved to the front. */
    private List<CompiledTemplate> lockedMatchFirst(BlockedRequest wait) {
        List<CompiledTemplate> patterns = new ArrayList<>(wait.patterns());
        int compared = 0;
        if (patterns.size() > 1) {
            for (long id : store.locks().keySet()) {
                for (int i = 0; i < patterns.size() && compared++ < MAX_COMPARISONS; i++) {
                    if (store.table().contains(id)
                            && patterns.get(i)
                                    .matches(store.typeOf(id), store.table().fields(id))) {
                        Collections.swap(patterns, 0, i);
                        return patterns;
                    }
                }
            }
        }
        return patterns;
    }

    /**
     * Returns the number of earlier blocked takes with the same templates. At most {@value #MAX_COMPARISONS} requests are
     * compared.
     */
    private int before(BlockedRequest wait) {
        CompiledTemplate pattern = wait.pattern(0);
        var before = new LongOpenHashSet(); // a request with several templates can be in several buckets
        int compared = 0;
        for (WatcherBucket<BlockedRequest> line : state.waits().linesFor(pattern.type(), pattern.fields())) {
            for (int queue : List.of(
                    MatchKind.TAKE.ordinal(), MatchKind.TAKE_IF_EXISTS.ordinal(), BlockedRequest.GROUPED_QUEUE)) {
                for (BlockedRequest other : line.of(queue)) {
                    if (other.order() >= wait.order() || compared++ == MAX_COMPARISONS) {
                        break;
                    }
                    if (isSame(other, wait)) {
                        before.add(other.order());
                    }
                }
            }
        }
        return before.size();
    }

    private static boolean isSame(BlockedRequest one, BlockedRequest other) {
        boolean same = one.patternCount() == other.patternCount();
        for (int i = 0; same && i < one.patternCount(); i++) {
            same = isSame(one.pattern(i), other.pattern(i));
        }
        return same;
    }

    private static boolean isSame(CompiledTemplate one, CompiledTemplate other) {
        List<Condition> mine = one.template().conditions();
        List<Condition> theirs = other.template().conditions();
        boolean same = one.type() == other.type()
                && Arrays.equals(one.fields(), other.fields())
                && mine.size() == theirs.size();
        for (int i = 0; same && i < mine.size(); i++) {
            same = mine.get(i).field() == theirs.get(i).field()
                    && mine.get(i).comparison() == theirs.get(i).comparison()
                    && Arrays.equals(mine.get(i).value(), theirs.get(i).value());
        }
        return same;
    }

    /**
     * Returns types that the user may have meant: types with the requested class name that the query cannot match. If
     * there are none, and no matching type has entries, returns types with a similar name.
     */
    private List<Answer.TypeFigures> similarTypes(QueryPredicates query) {
        String name = query.className();
        List<TypeNode> all = state.types().nodes();
        List<TypeNode> similarTypes = new ArrayList<>();
        boolean anyThere = false;
        boolean wasWritten = false; // then its name is not misspelled, but its package may have changed
        for (TypeNode node : all) {
            anyThere |= query.canMatchType(node) && figures.apply(node).entries() > 0;
            wasWritten |= query.canMatchType(node) && node.statistics().written() > 0;
            if (ClassNameMatcher.isWithin(node, name) && !query.canMatchType(node)) {
                similarTypes.add(node);
            }
        }
        if (similarTypes.isEmpty() && !anyThere) {
            String requiredName = wasWritten ? EntryType.simpleName(name) : null;
            all.stream()
                    .filter(node -> requiredName == null
                            || requiredName.equals(
                                    EntryType.simpleName(node.type().className())))
                    .filter(node -> !ClassNameMatcher.isWithin(node, name)
                            && ClassNameMatcher.areAlike(node.type().className(), query.className()))
                    .forEach(similarTypes::add);
        }
        return similarTypes.stream()
                .map(figures)
                .sorted(Comparator.comparingLong(Answer.TypeFigures::entries).reversed())
                .limit(MAX_TYPES)
                .toList();
    }
}
