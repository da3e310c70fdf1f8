package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.gridspace.admin.entry.EntryBrowser.FieldCondition;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueBounds;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Filter;

/**
 * Checks a command's conditions against the types and entries of a space, and encodes them. A condition that no version of
 * the class allows fails the command with exit code 2. Confined to one thread; methods block.
 *
 * <p>The types cannot reveal every mistake. A space does not know the constants of an enum, for example, so
 * {@code state!=SHIPED} would match every entry. Such a value is in doubt unless a stored entry has it.
 */
public final class ConditionChecker {
    /** The types in which one moment can be written with different offsets. */
    private static final Set<String> WITH_OFFSET = Set.of("offsetdatetime", "zoneddatetime");

    /** Text that is empty, looks like a list, or starts like a misspelled type or with a stray quote or space. */
    private static final Pattern ODD_TEXT = Pattern.compile("^$|,|^[A-Za-z]+:|^[\"'\\s]");

    private static final String AS_TEXT = "put string: before the value if all of it is text";

    private final SpaceClient space;
    private final KnownEntryTypes known;
    private final String className;
    private final ConditionArguments wanted;
    private final Doubts doubts;
    private final Consumer<String> warnings;

    /** The response to a condition that may select more entries than the user meant. */
    public enum Doubts {
        /** For a command that only shows entries. */
        WARN,
        /** For a command that removes or changes entries. */
        REFUSE,
        /** For such a command with {@code --force}. */
        IGNORE
    }

    /** @param className a class that {@code known} has */
    public ConditionChecker(
            SpaceClient space,
            KnownEntryTypes known,
            String className,
            ConditionArguments wanted,
            Doubts doubts,
            Consumer<String> warnings) {
        this.space = space;
        this.known = known;
        this.className = className;
        this.wanted = wanted;
        this.doubts = doubts;
        this.warnings = warnings;
    }

    /** Returns a template, which can name only fields of the class itself. */
    public PackedTemplate template() throws Exception {
        return first(encode(known.versionsFor(className, wanted.fields())))
                .template(known.named(className).stream().anyMatch(EntryType::isOpen));
    }

    /** Returns a filter for an inspection. Not for removals: a space applies it even where a field has another type. */
    Filter filter() throws Exception {
        return new Filter(className, first(encode(withSubclasses())).tests());
    }

    /** Returns a test for entries of all versions and subclasses, which reads a value as each of them declares it. */
    public Predicate<PackedEntry> predicate() throws Exception {
        Map<List<String>, Filter> filters = new HashMap<>();
        List<FieldArgument> fields = wanted.fields();
        for (TypedConditions each : encode(withSubclasses())) {
            checkValues(each);
            filters.put(TypedConditions.fieldClasses(each.type(), fields), new Filter(className, each.tests()));
        }
        return entry -> {
            Filter filter = filters.get(TypedConditions.fieldClasses(entry.type(), fields));
            return filter != null && filter.matches(entry);
        };
    }

    private List<EntryType> withSubclasses() {
        known.requireFields(
                className, wanted.fields().stream().map(FieldArgument::name).toList());
        List<EntryType> types = new ArrayList<>(known.versionsFor(className, wanted.fields()));
        types.addAll(known.subclassesOf(className));
        return types;
    }

    /** Encodes the conditions once for each way in which the types declare their fields. The result is not empty. */
    private List<TypedConditions> encode(List<EntryType> types) {
        List<FieldArgument> fields = wanted.fields();
        Map<List<String>, EntryType> distinct = new LinkedHashMap<>();
        types.forEach(type -> distinct.putIfAbsent(TypedConditions.fieldClasses(type, fields), type));
        if (distinct.keySet().stream().anyMatch(classes -> classes.size() == fields.size())) {
            distinct.keySet().removeIf(classes -> classes.size() < fields.size());
        }
        List<TypedConditions> encoded = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (EntryType type : distinct.values()) {
            try {
                encoded.add(TypedConditions.of(type, wanted));
            } catch (IllegalArgumentException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (encoded.isEmpty()) {
            throw UsageErrors.of(String.join("; ", problems));
        } else if (!problems.isEmpty()
                && wanted.conditions().stream()
                        .anyMatch(each ->
                                each.type().isEmpty() && !each.comparison().equals("is"))) {
            doubt("the conditions fit only some versions or subclasses of " + className + "; in another, "
                    + problems.get(0));
        }
        return encoded;
    }

    private TypedConditions first(List<TypedConditions> encoded) throws Exception {
        TypedConditions first = encoded.get(0);
        if (encoded.size() > 1) {
            warnings.accept("versions or subclasses of " + className + " declare these fields with different types;"
                    + " the values are read as "
                    + String.join(", ", TypedConditions.fieldClasses(first.type(), wanted.fields())));
        }
        checkValues(first);
        return first;
    }

    /** Checks the values of all conditions but {@code =}, with which a value that no entry has selects nothing else. */
    private void checkValues(TypedConditions encoded) throws Exception {
        List<String> classes = TypedConditions.fieldClasses(encoded.type(), wanted.fields());
        for (int i = 0; i < classes.size(); i++) {
            Filter.Test test = encoded.tests().get(i);
            FieldCondition given = wanted.conditions().get(i);
            String pair = given.field() + "=" + (given.type().isEmpty() ? "" : given.type() + ":") + given.value();
            if (test.comparison() != Filter.Comparison.IS_NOT) {
                if (test.comparison() != Filter.Comparison.IS && isOdd(given, test.value()) && !isStored(test)) {
                    doubt("no stored entry has " + pair + ", so the range may include all entries; " + AS_TEXT);
                }
                continue;
            }
            Optional<String> advice = adviceIfUnverifiable(given, classes.get(i), test.value());
            if (hasOtherScale(test)) {
                doubt("a stored entry has " + pair + " with another number of decimal places, and != would match it;"
                        + " write the number as it is stored");
            } else if (advice.isPresent() && !isStored(test)) {
                requireEnum(test, classes.get(i));
                doubt("no stored entry has " + pair + ", so != excludes nothing; " + advice.get());
            }
        }
    }

    /** Returns what the user should check in a value that its field's type cannot verify. */
    private static Optional<String> adviceIfUnverifiable(FieldCondition given, String declared, byte[] value) {
        String type = FieldValueTextConverter.typeName(value).orElse("");
        if (EnumValues.isConstant(value)) {
            return EnumValues.hasOrdinal(value) ? Optional.empty() : Optional.of("check the name of the constant");
        } else if (FieldValueTextConverter.className(declared).isEmpty()) {
            return Optional.of("check the type of the value");
        } else if (type.equals("decimal") || WITH_OFFSET.contains(type)) {
            return Optional.of("check its " + (type.equals("decimal") ? "decimal places" : "offset"));
        }
        return isOdd(given, value) ? Optional.of(AS_TEXT) : Optional.empty();
    }

    private static boolean isOdd(FieldCondition given, byte[] value) {
        return FieldValueTextConverter.typeName(value).equals(Optional.of("string"))
                && given.type().isEmpty()
                && ODD_TEXT.matcher(given.value()).find();
    }

    private boolean isStored(Filter.Test test) throws Exception {
        return !stored(List.of(with(test, Filter.Comparison.IS, test.value()))).isEmpty();
    }

    private boolean hasOtherScale(Filter.Test test) throws Exception {
        return FieldValueTextConverter.typeName(test.value()).equals(Optional.of("decimal"))
                && !stored(List.of(
                                test,
                                with(test, Filter.Comparison.AT_LEAST, ValueBounds.lowerBound(test.value())),
                                with(test, Filter.Comparison.AT_MOST, ValueBounds.upperBound(test.value()))))
                        .isEmpty();
    }

    /** Refuses the name of a constant for a field in which entries hold records or other objects. */
    private void requireEnum(Filter.Test test, String declared) throws Exception {
        List<byte[]> others = EnumValues.isConstant(test.value()) ? stored(List.of(test)) : List.of();
        if (!others.isEmpty()
                && others.stream()
                        .noneMatch(value -> EnumValues.isConstant(value)
                                || FieldValueTextConverter.typeName(value).isPresent())) {
            throw UsageErrors.of("field '" + test.field() + "' is of type " + declared
                    + ", which is not an enum, so a condition cannot name its value");
        }
    }

    private static Filter.Test with(Filter.Test test, Filter.Comparison comparison, byte[] value) {
        return new Filter.Test(test.field(), comparison, value);
    }

    /** Returns some values of the tested field, from entries in any state that pass all tests. */
    private List<byte[]> stored(List<Filter.Test> tests) throws Exception {
        return FieldEncoder.stored(
                space, new Filter(className, tests), tests.get(0).field());
    }

    private void doubt(String text) {
        if (doubts == Doubts.REFUSE) {
            throw UsageErrors.of(text + ". Nothing was changed; --force applies the conditions as they are");
        } else if (doubts == Doubts.WARN) {
            warnings.accept(text);
        }
    }
}
