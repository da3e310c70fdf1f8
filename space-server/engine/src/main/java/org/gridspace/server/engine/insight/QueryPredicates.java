package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.vocabulary.Condition;

/**
 * A query broken down into one predicate per field test, built from an inspection filter or from a template. Confined
 * to the engine's thread.
 */
final class QueryPredicates {
    private final TypeNode type;
    private final String className;
    private final PredicateEvaluator evaluator;
    private final Predicate<TypeNode> typeFilter;
    private final BiPredicate<TypeNode, byte[]> fullMatch;
    private final Int2ObjectOpenHashMap<Boolean> matchableTypes = new Int2ObjectOpenHashMap<>();

    private QueryPredicates(
            TypeNode type,
            String className,
            PredicateEvaluator evaluator,
            Predicate<TypeNode> typeFilter,
            BiPredicate<TypeNode, byte[]> fullMatch) {
        this.type = type;
        this.className = className;
        this.evaluator = evaluator;
        this.typeFilter = typeFilter;
        this.fullMatch = fullMatch;
    }

    /** Creates the query for a filter. It covers all types of the filter's class that have the tested fields. */
    static QueryPredicates of(Filter filter, List<TypeNode> all) {
        return of(filter, all, node -> true);
    }

    /** Like {@link #of(Filter, List)}, but skips bookkeeping entries as a template without a class does. */
    static QueryPredicates ofRequest(Filter filter, List<TypeNode> all) {
        return of(
                filter,
                all,
                node -> !node.isBookkeeping() || !filter.className().equals(Filter.ALL.className()));
    }

    private static QueryPredicates of(Filter filter, List<TypeNode> all, Predicate<TypeNode> counts) {
        String name = filter.className();
        TypeNode first = all.stream()
                .filter(node -> node.type().className().equals(name))
                .findFirst()
                .orElse(all.get(0));
        return new QueryPredicates(
                first,
                name,
                PredicateEvaluator.byNames(filter.tests()),
                node -> ClassNameMatcher.isWithin(node, name) && counts.test(node),
                (node, fields) -> true);
    }

    /** Creates the query for a template. */
    static QueryPredicates of(CompiledTemplate pattern) {
        var tests = new ArrayList<Filter.Test>();
        var places = new ArrayList<Integer>();
        List<EntryType.Field> fields = pattern.type().type().fields();
        byte[] values = pattern.fields();
        int at = 0;
        for (int i = 0; i < fields.size(); i++) {
            int start = PackedFields.valueStart(values, at);
            int end = PackedFields.next(values, at);
            if (start >= 0 && tests.size() < Filter.MOST_TESTS) {
                byte[] value = Arrays.copyOfRange(values, start, end);
                tests.add(new Filter.Test(fields.get(i).name(), Filter.Comparison.IS, value));
                places.add(i);
            }
            at = end;
        }
        for (Condition condition : pattern.template().conditions()) {
            if (!condition.isOrder() && tests.size() < Filter.MOST_TESTS) {
                tests.add(new Filter.Test(
                        fields.get(condition.field()).name(), comparison(condition), condition.value()));
                places.add(condition.field());
            }
        }
        PredicateEvaluator evaluator = new PredicateEvaluator(
                tests,
                pattern.isByValue(),
                type -> places.stream()
                        .mapToInt(place -> pattern.fieldIndexIn(place, type))
                        .toArray());
        TypeNode type = pattern.type();
        return new QueryPredicates(type, type.type().className(), evaluator, pattern::isFor, pattern::matches);
    }

    private static Filter.Comparison comparison(Condition condition) {
        return switch (condition.comparison()) {
            case NOT_EQUAL -> Filter.Comparison.IS_NOT;
            case LESS -> Filter.Comparison.LESS;
            case AT_MOST -> Filter.Comparison.AT_MOST;
            case GREATER -> Filter.Comparison.GREATER;
            case AT_LEAST -> Filter.Comparison.AT_LEAST;
            case ORDER -> throw new IllegalArgumentException("an order is not a test");
        };
    }

    /** Returns the name of the requested class. */
    String className() {
        return className;
    }

    PredicateEvaluator evaluator() {
        return evaluator;
    }

    List<Filter.Test> tests() {
        return evaluator.tests();
    }

    /** Returns whether entries of a type can match: the type is a requested one and has all tested fields. */
    boolean canMatchType(TypeNode node) {
        Boolean known = matchableTypes.get(node.id());
        if (known == null) {
            known = typeFilter.test(node) && evaluator.hasAllFields(node);
            matchableTypes.put(node.id(), known);
        }
        return known;
    }

    /**
     * Returns whether an entry that passes all predicates really matches. A template can have more tests than are
     * evaluated individually.
     */
    boolean matches(TypeNode node, byte[] fields) {
        return fullMatch.test(node, fields);
    }

    /** Returns a description of the query for display. */
    Answer.Wanted describe() {
        return new Answer.Wanted(
                type.id(),
                tests().stream()
                        .map(test -> new Answer.Demand(
                                test.field(),
                                test.comparison(),
                                type.isJobEntry() && test.field().equals("queue") // its name admits a worker
                                        ? FieldPreview.HIDDEN
                                        : EntryRowFactory.cell(test.value(), EntryRowFactory.LIST_FIELD_BYTES)))
                        .toList());
    }
}
