package org.gridspace.codec;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.codec.ValueDescription.Constant;
import org.gridspace.entry.EnumValues;

/**
 * Explains why a stored value fails a condition that it appears to satisfy, without loading any application class. The
 * explanations are clauses such as "the entry uses the type long, and the template int". Thread-safe.
 */
public final class ValueMismatch {
    private static final Map<Integer, String> COLLECTIONS = Map.of(
            TypeTag.ARRAY_LIST, "ArrayList",
            TypeTag.LINKED_LIST, "LinkedList",
            TypeTag.AS_LIST, "Arrays.asList",
            TypeTag.IMMUTABLE_LIST, "List.of",
            TypeTag.HASH_SET, "HashSet",
            TypeTag.TREE_SET, "TreeSet",
            TypeTag.IMMUTABLE_SET, "Set.of",
            TypeTag.HASH_MAP, "HashMap",
            TypeTag.TREE_MAP, "TreeMap",
            TypeTag.IMMUTABLE_MAP, "Map.of");

    private ValueMismatch() {}

    /** The type tags and the ordinals that occur in one value. */
    private static final class Encoding implements ValueDescriber.Observer {
        private final BitSet tags = new BitSet();
        private final Map<Constant, Integer> ordinals = new LinkedHashMap<>();

        @Override
        public void onTag(int tag) {
            tags.set(tag);
        }

        @Override
        public void onConstant(Constant constant, int ordinal) {
            ordinals.put(constant, ordinal);
        }

        /** Returns a statement that the values have different versions of an enum, if their ordinals prove it. */
        Optional<String> otherEnumVersion(Encoding other) {
            return ordinals.entrySet().stream()
                    .filter(mine -> other.ordinals.entrySet().stream().anyMatch(theirs -> contradict(mine, theirs)))
                    .findFirst()
                    .map(mine -> "the entry was written with another order of the constants of "
                            + mine.getKey().className());
        }

        private static boolean contradict(Map.Entry<Constant, Integer> one, Map.Entry<Constant, Integer> other) {
            return one.getKey().className().equals(other.getKey().className())
                    && one.getKey().equals(other.getKey()) != one.getValue().equals(other.getValue());
        }

        /** Returns the name of a type that the other value does not contain. */
        Optional<String> typeMissingIn(Encoding other) {
            return tags.stream()
                    .filter(tag -> !other.tags.get(tag))
                    .mapToObj(tag -> FieldValueTextConverter.typeName(tag).orElse(COLLECTIONS.get(tag)))
                    .filter(Objects::nonNull)
                    .findFirst();
        }
    }

    /** Explains why two values that a space has found unequal differ. Returns empty if their contents differ visibly. */
    public static Optional<String> ofEquality(byte[] wanted, byte[] stored) {
        var inTemplate = new Encoding();
        var inEntry = new Encoding();
        try {
            ValueDescription one = ValueDescriber.describe(wanted, inTemplate);
            ValueDescription other = ValueDescriber.describe(stored, inEntry);
            if (!content(one, true).equals(content(other, true))) {
                return Optional.empty();
            } else if (EnumValues.isConstant(wanted) != EnumValues.isConstant(stored)) {
                return otherType(inTemplate, inEntry);
            } else if (EnumValues.isConstant(wanted)
                    && one instanceof Constant asked
                    && other instanceof Constant has
                    && !asked.equals(has)) {
                return Optional.of(
                        "the entry uses the enum " + has.className() + ", and the template " + asked.className());
            }
            return inTemplate
                    .otherEnumVersion(inEntry)
                    .map(cause ->
                            cause + ", and inside a collection or an object a constant's position must be equal too")
                    .or(() -> otherType(inTemplate, inEntry))
                    .or(() -> otherForm(one, other));
        } catch (UnreadableValue e) {
            return Optional.empty();
        }
    }

    /** Explains why an enum constant is outside a range. Returns empty unless the enum's order has provably changed. */
    public static Optional<String> ofRange(byte[] bound, byte[] stored) {
        var inTemplate = new Encoding();
        var inEntry = new Encoding();
        try {
            ValueDescriber.describe(bound, inTemplate);
            ValueDescriber.describe(stored, inEntry);
            return inTemplate.otherEnumVersion(inEntry).map(cause -> cause + ", and a range compares their positions");
        } catch (UnreadableValue e) {
            return Optional.empty();
        }
    }

    private static Optional<String> otherType(Encoding inTemplate, Encoding inEntry) {
        return inTemplate.tags.equals(inEntry.tags)
                ? Optional.empty()
                : Optional.of(inEntry.typeMissingIn(inTemplate)
                        .flatMap(has -> inTemplate
                                .typeMissingIn(inEntry)
                                .map(asked -> "the entry uses the type " + has + ", and the template " + asked))
                        .orElse("the entry and the template use different classes for the value or a part of it"));
    }

    private static Optional<String> otherForm(ValueDescription one, ValueDescription other) {
        if (!content(one, false).equals(content(other, false))) {
            return Optional.of("the elements are in another order");
        }
        return String.valueOf(one.plain()).equals(String.valueOf(other.plain()))
                ? Optional.empty()
                : Optional.of("a number has another scale, or an object another class");
    }

    /** Returns a text that is equal for values that a reader takes for equal, optionally ignoring the elements' order. */
    private static String content(ValueDescription value, boolean sorts) {
        Stream<String> parts;
        if (value instanceof ValueDescription.Elements all) {
            parts = all.elements().stream().map(each -> content(each, sorts));
        } else if (value instanceof ValueDescription.Pairs all) {
            parts = all.pairs().stream().map(each -> content(each.key(), sorts) + "=" + content(each.value(), sorts));
        } else if (value instanceof ValueDescription.Structure object
                && !object.fields().isEmpty()) {
            parts = object.fields().entrySet().stream()
                    .map(each -> each.getKey() + "=" + content(each.getValue(), sorts));
        } else if (value instanceof Constant constant) {
            return constant.name();
        } else {
            String text = String.valueOf(value.plain());
            return value.plain() instanceof Number ? text.replaceFirst("(\\.\\d*[1-9])0+$|\\.0+$", "$1") : text;
        }
        return (sorts ? parts.sorted() : parts)
                .map(part -> part.length() + ":" + part)
                .collect(Collectors.joining("", "[", "]"));
    }
}
