package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.admin.field.ConditionFormat;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.finding.Finding;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;

/** Checks the claims of a wait diagnosis against a space whose contents are known. */
final class ClaimCheck {
    private static final Pattern MARK = Pattern.compile("(with|without) “(\\w+)”(?: as (\\w+))?");

    private final KnownSpace space;
    private final Answer.Explanation found;
    private final List<Answer.Demand> demands;
    private final Map<String, byte[]> asked;
    private final String className;
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Map<Integer, Boolean>> named = new HashMap<>();
    private final Map<Answer.Demand, byte[]> wholes = new IdentityHashMap<>();
    private boolean isOutOfReach;
    private String name;

    /** @param asked the requested values by field name, needed because an explanation truncates long values */
    ClaimCheck(KnownSpace space, Answer.Explanation found, String className, Map<String, byte[]> asked) {
        this.space = space;
        this.found = found;
        this.demands = found.asked().wanted().get(0).demands();
        this.asked = asked;
        this.className = className;
        this.name = EntryType.simpleName(className);
    }

    /** Returns one line for each false claim. */
    List<String> faultsOf(WaitCause cause, WaitDiagnosis verdict) {
        for (DiagnosisClaim claim :
                Stream.concat(cause.claims().stream(), cause.more().stream()).toList()) {
            if (!isSo(claim)) {
                faults.add(claim.text() + " " + claim);
            }
        }
        String words = DiagnosisClaim.text(cause.claims());
        require(
                verdict.finding().title().equals(words),
                "other words than claims: " + verdict.finding().title());
        if (cause.level().equals(Finding.BAD)) {
            require(matches(all()).noneMatch(this::mayHave), "it could be served");
        }
        verdict.nearest().stream().skip(1).forEach(near -> checkNear(near, verdict.fields()));
        verdict.checks().forEach(this::checkLine);
        if (!faults.isEmpty()) {
            faults.add("in " + name + space);
        }
        return faults;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            faults.add(otherwise);
        }
    }

    private boolean isSo(DiagnosisClaim claim) {
        if (claim instanceof TemplateMatchClaim.None none) {
            name = none.name();
            return isCount(none.extent(), this::meetsAll, 0);
        } else if (claim instanceof TemplateMatchClaim.NoneHas none) {
            name = none.name();
            return isCount(none.extent(), entry -> meets(entry, none.demand()), 0);
        } else if (claim instanceof TemplateMatchClaim.Resembling some) {
            return !looksTheSame(some.value(), some.demand())
                    && isCount(
                            some.extent(),
                            entry -> has(entry, some.demand().field(), some.value())
                                    && (!some.otherwise() || missesOnly(entry, some.demand())),
                            some.count());
        } else if (claim instanceof TemplateMatchClaim.HiddenDifference some) {
            return among(some.extent())
                    .anyMatch(entry ->
                            has(entry, some.demand().field(), some.value()) && missesOnly(entry, some.demand()));
        } else if (claim instanceof TemplateMatchClaim.AllBut some) {
            return isCount(some.extent(), entry -> missesOnly(entry, some.demand()), some.count());
        } else if (claim instanceof TemplateMatchClaim.Others others) {
            return others.values().stream()
                    .allMatch(value -> !looksTheSame(value.value(), others.demand())
                            && isCount(
                                    others.extent(),
                                    entry -> has(entry, others.demand().field(), value.value())
                                            && (!others.otherwise() || missesOnly(entry, others.demand())),
                                    value.count()));
        } else if (claim instanceof TemplateMatchClaim.Closest closest) {
            return isClosest(closest);
        } else if (claim instanceof TemplateMatchClaim.NoneOfKind none) {
            name = none.name();
            String kind = FieldValueFormat.kind(none.demand().value(), none.example());
            return isCount(none.extent(), entry -> isOfKind(entry, none.demand(), kind, none.example()), 0)
                    && among(none.extent())
                            .anyMatch(entry -> has(entry, none.demand().field(), none.example()));
        } else if (claim instanceof TemplateMatchClaim.EveryOfOtherKind every) {
            name = every.name();
            String kind = FieldValueFormat.kind(every.example(), every.demand().value());
            return all().allMatch(entry ->
                            isOfKind(entry, every.demand(), kind, every.demand().value()))
                    && all().anyMatch(entry -> has(entry, every.demand().field(), every.example()));
        } else if (claim instanceof HeldEntryClaim keeping) {
            return isKept(keeping);
        } else if (claim instanceof EntryClassClaim of) {
            return isOfClass(of);
        } else if (claim instanceof WaitClaim.Waited waited) {
            long until = found.asked().untilMillis();
            return waited.forMillis()
                            == space.now - space.waitBegan(found.asked().number())
                    && waited.leftMillis() == (until == KnownSpace.FOREVER ? -1 : until - space.now);
        }
        return claim instanceof DiagnosisClaim.Advice || claim instanceof WaitClaim.OneOf;
    }

    // Claims about entries

    /** Returns whether the entry belongs to the class that the current claim names. */
    private boolean isNamed(KnownSpace.Known entry) {
        return named.computeIfAbsent(name, ignored -> new HashMap<>()).computeIfAbsent(entry.type, this::isNamed);
    }

    private boolean isNamed(int number) {
        EntryType type = space.types.get(number);
        boolean named = className.equals("java.lang.Object")
                || type.levels().stream().anyMatch(level -> level.className().equals(className));
        Matcher mark = MARK.matcher(name);
        while (named && mark.find()) {
            String field = mark.group(2);
            String as = mark.group(3);
            boolean has = type.fields().stream()
                    .anyMatch(each -> each.name().equals(field)
                            && (as == null
                                    || EntryType.simpleName(each.typeName()).equals(as)));
            named = has == mark.group(1).equals("with");
        }
        return named;
    }

    private Stream<KnownSpace.Known> all() {
        return space.all().stream().filter(this::isNamed);
    }

    /** Returns the entries of the named class. For a partial scan, includes those that were removed during the scan. */
    private Stream<KnownSpace.Known> among(DiagnosisClaim.Extent extent) {
        return extent.all() ? all() : Stream.concat(all(), space.gone.stream().filter(this::isNamed));
    }

    /**
     * Returns whether {@code count} entries satisfy the predicate. For a partial scan, the count only has to be
     * possible.
     */
    private boolean isCount(DiagnosisClaim.Extent extent, Predicate<KnownSpace.Known> like, long count) {
        long these = among(extent).filter(like).count();
        if (extent.all()) {
            require(these == count, "of " + all().count() + " " + name + " it's " + these);
            return these == count;
        }
        long others = among(extent).filter(like.negate()).count();
        return count <= these && extent.looked() - count <= others;
    }

    private byte[] value(KnownSpace.Known entry, String field) {
        int place = space.place(entry.type, field);
        return place < 0 ? null : entry.values[place];
    }

    private boolean has(KnownSpace.Known entry, String field, FieldPreview cell) {
        byte[] value = value(entry, field);
        return value == null
                ? cell.shown() == null
                : cell.shown() != null
                        && value.length == cell.length()
                        && Arrays.equals(value, 0, cell.shown().length, cell.shown(), 0, cell.shown().length);
    }

    private byte[] whole(Answer.Demand demand) {
        return demand.value().isWhole() ? demand.value().shown() : asked.get(demand.field());
    }

    private boolean meets(KnownSpace.Known entry, Answer.Demand demand) {
        byte[] value = value(entry, demand.field());
        byte[] wanted = wholes.computeIfAbsent(demand, this::whole);
        if (value == null) {
            return false;
        }
        int order = Arrays.compareUnsigned(value, wanted);
        boolean isComparable = value[0] == wanted[0];
        return switch (demand.comparison()) {
            case IS -> order == 0;
            case IS_NOT -> order != 0;
            case LESS -> isComparable && order < 0;
            case AT_MOST -> isComparable && order <= 0;
            case GREATER -> isComparable && order > 0;
            case AT_LEAST -> isComparable && order >= 0;
            case STARTS_WITH -> Arrays.mismatch(value, wanted) >= wanted.length;
        };
    }

    private boolean meetsAll(KnownSpace.Known entry) {
        return demands.stream().allMatch(demand -> meets(entry, demand));
    }

    private boolean missesOnly(KnownSpace.Known entry, Answer.Demand one) {
        return demands.stream().allMatch(demand -> meets(entry, demand) != (demand == one));
    }

    private long misses(KnownSpace.Known entry) {
        return demands.stream().filter(demand -> !meets(entry, demand)).count();
    }

    /** Returns whether two different values are displayed identically. */
    private static boolean looksTheSame(FieldPreview value, Answer.Demand demand) {
        return demand.comparison() == Filter.Comparison.IS
                && ConditionFormat.other(value, demand).equals(ConditionFormat.value(demand));
    }

    private boolean isOfKind(KnownSpace.Known entry, Answer.Demand demand, String kind, FieldPreview other) {
        byte[] value = value(entry, demand.field());
        return value != null
                && FieldValueFormat.kind(new FieldPreview(value.length, value), other)
                        .equals(kind);
    }

    private boolean isClosest(TemplateMatchClaim.Closest closest) {
        KnownSpace.Known entry = space.entries.get(closest.entry());
        if (entry == null) {
            return false;
        }
        List<Answer.Demand> missed =
                demands.stream().filter(demand -> !meets(entry, demand)).toList();
        boolean differs = closest.missed().stream()
                .allMatch(each -> missed.contains(each.demand())
                        && has(entry, each.demand().field(), each.has())
                        && !looksTheSame(each.has(), each.demand()));
        Predicate<KnownSpace.Known> isNearer = other -> misses(other) < missed.size();
        return differs
                && missed.size() == closest.missed().size() + closest.more()
                && (closest.extent().all()
                        ? all().noneMatch(isNearer)
                        : among(closest.extent()).filter(isNearer.negate()).count()
                                >= closest.extent().looked());
    }

    // Claims about held entries

    private Stream<KnownSpace.Known> matches(Stream<KnownSpace.Known> among) {
        return among.filter(entry -> !isOutOfReach && meetsAll(entry));
    }

    /**
     * Returns whether the entry has the template's exact class version or, for a hypothetical query, all requested
     * fields.
     */
    private boolean isWithinReach(KnownSpace.Known entry) {
        Answer.Wanted wanted = found.asked().wanted().get(0);
        return found.asked().number() != 0
                ? space.types.get(entry.type).isSubtypeOf(space.types.get(wanted.type()))
                : demands.stream().allMatch(demand -> space.place(entry.type, demand.field()) >= 0);
    }

    private boolean mayHave(KnownSpace.Known entry) {
        long own = found.asked().transaction();
        return entry.taker == 0
                && (entry.writer == 0 || entry.writer == own)
                && (!found.asked().takes() || entry.readers.stream().allMatch(reader -> reader == own));
    }

    private Row.Keeping keeping(KnownSpace.Known entry) {
        return entry.taker != 0
                ? Row.Keeping.TAKEN
                : entry.writer != 0
                        ? Row.Keeping.WRITTEN
                        : entry.readers.isEmpty() ? Row.Keeping.FREE : Row.Keeping.READ;
    }

    private boolean isKept(HeldEntryClaim claim) {
        if (claim instanceof HeldEntryClaim.Served served) {
            KnownSpace.Known entry = space.entries.get(served.entry());
            return entry != null
                    && meetsAll(entry)
                    && mayHave(entry)
                    && (served.count() == 0 || matches(all()).count() == served.count());
        } else if (claim instanceof HeldEntryClaim.Until until) {
            KnownSpace.Known entry = space.entries.get(until.entry());
            long end = entry == null || entry.taker == 0
                    ? 0
                    : space.transactions.get(entry.taker).until();
            return entry != null
                    && keeping(entry) == until.keeping()
                    && (entry.taker == 0 || end < 0 || until.leftMillis() == end - space.now);
        } else if (claim instanceof HeldEntryClaim.Held kept) {
            return isKept(kept);
        }
        return false; // no client is disconnected in these tests
    }

    private boolean isKept(HeldEntryClaim.Held kept) {
        name = kept.name();
        KnownSpace.Known entry = space.entries.get(kept.entry());
        long own = found.asked().transaction();
        return entry != null
                && meetsAll(entry)
                && !mayHave(entry)
                && keeping(entry) == kept.keeping()
                && kept.own() == (own != 0 && entry.taker == own)
                && switch (kept.which()) {
                    case ONE -> true;
                    case ONLY -> matches(all()).count() == 1;
                    case EVERY ->
                        matches(all()).count() > 1
                                && matches(all())
                                        .allMatch(each -> keeping(each) == kept.keeping()
                                                && each.taker == entry.taker
                                                && each.writer == entry.writer);
                };
    }

    // Claims about classes

    private long count(int type) {
        return space.all().stream().filter(entry -> entry.type == type).count();
    }

    private boolean isOfClass(EntryClassClaim claim) {
        if (claim instanceof EntryClassClaim.UnknownClass) {
            return space.types.values().stream()
                    .noneMatch(type -> type.levels().stream()
                            .anyMatch(level -> level.className().equals(className)));
        } else if (claim instanceof EntryClassClaim.None) {
            return all().findAny().isEmpty();
        } else if (claim instanceof EntryClassClaim.OtherFields other) {
            isOutOfReach = true;
            return count(other.type()) > 0
                    && isDifferent(other.type(), other.difference())
                    && all().noneMatch(this::isWithinReach);
        } else if (claim instanceof EntryClassClaim.AlsoVersion also) {
            return count(also.type()) == also.count() && isDifferent(also.type(), also.difference());
        } else if (claim instanceof EntryClassClaim.OfVersion of) {
            return count(of.type()) == of.count();
        } else if (claim instanceof EntryClassClaim.OtherClass other) {
            return all().findAny().isEmpty()
                    && count(other.type()) == other.count()
                    && space.types.get(other.type()).className().equals(other.className());
        }
        return false;
    }

    /** Returns whether the reported differences from the requested class version are correct. */
    private boolean isDifferent(int number, ClassVersionDiff.Difference difference) {
        List<EntryType.Field> its = space.types.get(number).fields();
        List<String> names = its.stream().map(EntryType.Field::name).toList();
        return difference.missing().stream().noneMatch(names::contains)
                && names.containsAll(difference.more())
                && difference.changed().stream()
                        .allMatch(each -> its.contains(new EntryType.Field(each.field(), each.theirs())));
    }

    // Details shown with the diagnosis

    private void checkNear(WaitDiagnosis.NearestEntry near, List<String> columns) {
        KnownSpace.Known entry = space.entries.get(near.entry());
        if (entry == null) {
            faults.add("#" + near.entry() + " isn't there");
            return;
        }
        for (int i = 0; i < columns.size(); i++) {
            String column = columns.get(i);
            byte[] value = value(entry, column);
            int shown = value == null ? 0 : Math.min(value.length, 256);
            FieldPreview cell =
                    value == null ? FieldPreview.NULL : new FieldPreview(value.length, Arrays.copyOf(value, shown));
            boolean misses =
                    demands.stream().anyMatch(demand -> demand.field().equals(column) && !meets(entry, demand));
            require(
                    Objects.equals(
                            near.cells().get(i), FieldValueFormat.of(cell).text()),
                    "#" + near.entry() + " has another " + column);
            require(near.hits().contains(i) == misses, column + " of #" + near.entry() + " is marked wrongly");
        }
    }

    private void checkLine(WaitDiagnosis.Check check) {
        Matcher numbers =
                Pattern.compile("^(none|[\\d,]+) of the ([\\d,]+)( checked)?$").matcher(check.result());
        if (check.what().startsWith("Entries of the class ")) {
            boolean whole = !check.result().contains("checked");
            long first = number(check.result().split("[ ]|, ")[0]);
            require(!whole || first <= space.all().size(), "entries: " + check.result());
        } else if (check.what().equals("Entries that match")) {
            boolean none = check.result().equals("none");
            require(!none || matches(all()).findAny().isEmpty(), "match: " + check.result());
        } else if (numbers.matches()) {
            Answer.Demand demand = demands.stream()
                    .filter(each -> ConditionFormat.brief(List.of(each)).equals(check.what()))
                    .findFirst()
                    .orElseThrow();
            var extent = new DiagnosisClaim.Extent(false, number(numbers.group(2)));
            long count = numbers.group(1).equals("none") ? 0 : number(numbers.group(1));
            require(isCount(extent, entry -> meets(entry, demand), count), check.what() + ": " + check.result());
        }
    }

    private static long number(String text) {
        return Long.parseLong(text.replace(",", ""));
    }
}
