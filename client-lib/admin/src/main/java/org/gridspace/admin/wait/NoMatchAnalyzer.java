package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.finding.Finding;
import org.gridspace.codec.ValueMismatch;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;

/**
 * Determines why a request waits when the space has entries of the requested class but none of them matches. It checks
 * for a value of the wrong type, then for one that only appears to match, then for a likely typo, and otherwise reports a normal wait. A request is reported as
 * impossible to serve only if that is certain for all entries. Immutable.
 */
final class NoMatchAnalyzer {
    private static final int MAX_LISTED = 3;
    private static final int MAX_KINDS = 8;

    private final SearchFindings found;
    private final EntryClassNamer naming;
    private final List<Answer.Demand> demands;

    NoMatchAnalyzer(SearchFindings found, EntryClassNamer naming) {
        this.found = found;
        this.naming = naming;
        this.demands = found.demands();
    }

    WaitCause cause() {
        return first(this::otherKind)
                .or(() -> first(this::hiddenDifference))
                .or(() -> first(this::resembling))
                .orElseGet(this::noSimilarValue);
    }

    private Optional<WaitCause> first(IntFunction<Optional<WaitCause>> causeOfDemand) {
        return IntStream.range(0, demands.size())
                .mapToObj(causeOfDemand)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns a cause if an entry fails only this condition, and only because of how its value is encoded. */
    private Optional<WaitCause> hiddenDifference(int i) {
        Answer.Demand demand = demands.get(i);
        return found.found().findings().get(i).values().stream()
                .filter(each -> found.missedAlone(i) > 0)
                .flatMap(each -> reason(demand, each.value())
                        .map(reason ->
                                new TemplateMatchClaim.HiddenDifference(found.counted(), demand, each.value(), reason))
                        .stream())
                .findFirst()
                .map(claim -> new WaitCause(
                        found.matching().all() ? Finding.BAD : Finding.UNCERTAIN,
                        List.of(new TemplateMatchClaim.None(found.matching(), naming.name()), claim),
                        List.of()));
    }

    private static Optional<String> reason(Answer.Demand demand, FieldPreview value) {
        byte[] wanted = demand.value().shown();
        byte[] stored = value.shown();
        if (wanted == null || stored == null || !demand.value().isWhole() || !value.isWhole()) {
            return Optional.empty();
        }
        return switch (demand.comparison()) {
            case IS -> ValueMismatch.ofEquality(wanted, stored);
            case LESS, AT_MOST, GREATER, AT_LEAST ->
                EnumValues.isConstant(stored) ? ValueMismatch.ofRange(wanted, stored) : Optional.empty();
            case IS_NOT, STARTS_WITH -> Optional.empty();
        };
    }

    /** Returns a cause if no entry has a value of the requested type. */
    private Optional<WaitCause> otherKind(int i) {
        Answer.Demand demand = demands.get(i);
        if (!found.knowsOccurrences() || demand.comparison() == Filter.Comparison.IS_NOT) {
            return Optional.empty();
        }
        Answer.Occurrence there = found.found().proof().occurrences().get(i);
        List<FieldPreview> kinds =
                there.kinds().stream().map(Answer.ValueCount::value).toList();
        if (kinds.isEmpty()
                || kinds.contains(FieldPreview.NULL)
                || kinds.size() >= MAX_KINDS
                || kinds.stream().anyMatch(kind -> !FieldValueFormat.haveDistinctTypes(kind, demand.value()))) {
            return Optional.empty();
        }
        FieldPreview example = kinds.stream()
                .filter(kind -> FieldValueFormat.kind(kind).equals(FieldValueFormat.kind(demand.value())))
                .findFirst()
                .orElse(kinds.get(0));
        String name = FieldValueFormat.kind(example, demand.value());
        boolean isEvery = found.all().all()
                && there.empty() == 0
                && kinds.stream()
                        .allMatch(kind ->
                                FieldValueFormat.kind(kind, demand.value()).equals(name));
        DiagnosisClaim claim = isEvery
                ? new TemplateMatchClaim.EveryOfOtherKind(naming.name(), demand, example)
                : new TemplateMatchClaim.NoneOfKind(found.all(), naming.name(), demand, example);
        return Optional.of(new WaitCause(
                found.all().all() ? Finding.BAD : Finding.UNCERTAIN,
                claim,
                new DiagnosisClaim.Advice("Values of different types never match.")));
    }

    /** Returns a cause if no entry has the requested value but some have a similar one. */
    private Optional<WaitCause> resembling(int i) {
        boolean otherwise = demands.size() > 1 && found.missedAlone(i) > 0;
        return found.met(i) != 0
                ? Optional.empty()
                : found.found().findings().get(i).values().stream()
                        .filter(Answer.ValueCount::resembles)
                        .findFirst()
                        .map(value -> new WaitCause(
                                found.having().all() ? Finding.BAD : Finding.UNCERTAIN,
                                List.of(
                                        new TemplateMatchClaim.NoneHas(found.having(), naming.name(), demands.get(i)),
                                        new TemplateMatchClaim.Resembling(
                                                found.counted(),
                                                demands.get(i),
                                                value.value(),
                                                value.count(),
                                                otherwise)),
                                List.of(new DiagnosisClaim.Advice("The template probably contains a typo."))));
    }

    /** An unchecked entry may reveal a typo, so only a complete search proves that a wait is normal. */
    private WaitCause noSimilarValue() {
        WaitCause cause = plainMismatch();
        var limit = new DiagnosisClaim.Advice("A typo is not ruled out, because only "
                + QuantityFormat.count(found.found().looked(), "entry was", "entries were") + " compared.");
        return found.isWhole()
                ? cause
                : new WaitCause(
                        Finding.UNCERTAIN,
                        Stream.concat(cause.claims().stream(), Stream.of(limit)).toList(),
                        cause.more());
    }

    private WaitCause plainMismatch() {
        if (demands.size() == 1) {
            return new WaitCause(
                    Finding.OK,
                    List.of(new TemplateMatchClaim.NoneHas(found.having(), naming.name(), demands.get(0))),
                    others(0, false));
        }
        List<DiagnosisClaim> claims = new ArrayList<>();
        claims.add(new TemplateMatchClaim.None(found.matching(), naming.name()));
        int most = IntStream.range(0, demands.size())
                .boxed()
                .max((one, other) -> Long.compare(found.missedAlone(one), found.missedAlone(other)))
                .orElse(-1);
        if (most >= 0 && found.missedAlone(most) > 1) {
            claims.add(new TemplateMatchClaim.AllBut(found.counted(), demands.get(most), found.missedAlone(most)));
            return new WaitCause(Finding.OK, claims, others(most, true));
        }
        closest().ifPresent(claims::add);
        return new WaitCause(Finding.OK, claims, List.of());
    }

    private List<DiagnosisClaim> others(int i, boolean otherwise) {
        List<Answer.ValueCount> values = found.found().findings().get(i).values().stream()
                .filter(value -> !FieldValueFormat.isTruncated(value.value())) // truncated values may share a prefix
                .toList();
        if (values.isEmpty() || values.get(0).count() < 2) {
            return List.of(); // all values are distinct
        }
        List<Answer.ValueCount> first = values.stream().limit(MAX_LISTED).toList();
        return List.of(new TemplateMatchClaim.Others(found.counted(), demands.get(i), first, otherwise));
    }

    private Optional<DiagnosisClaim> closest() {
        if (found.found().nearest().isEmpty()) {
            return Optional.empty();
        }
        Row row = found.found().nearest().get(0);
        List<TemplateMatchClaim.Missed> missed = new ArrayList<>();
        for (int i = 0; i < demands.size(); i++) {
            FieldPreview has = has(row, demands.get(i).field());
            if (found.misses(0, i, has)) {
                missed.add(new TemplateMatchClaim.Missed(demands.get(i), has));
            }
        }
        List<TemplateMatchClaim.Missed> first =
                missed.stream().limit(MAX_LISTED).toList();
        return first.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new TemplateMatchClaim.Closest(found.all(), row.entry(), first, missed.size() - first.size()));
    }

    private FieldPreview has(Row row, String field) {
        List<String> names = naming.type(row.type()).fields().stream()
                .map(EntryType.Field::name)
                .toList();
        int place = names.lastIndexOf(field);
        return place < 0 || place >= row.cells().size()
                ? FieldPreview.NULL
                : row.cells().get(place);
    }
}
