package org.gridspace.server.engine.entries;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.SortKey;
import org.jspecify.annotations.Nullable;

/**
 * A range of values of one entry field. Both bounds start with the same type tag. A template with a range returns its
 * matches in the order of that field's values, and by age among equal values. A template that is ordered by a
 * field without bounds has a range with {@link #ANY_TAG}. Immutable.
 *
 * @param field the index of the field, or -1 for an order by a field that this version of the class lacks
 * @param tag the first byte of every value in the range, or {@link #ANY_TAG}
 * @param low the lower bound, or null if there is none
 * @param lowIncluded whether the lower bound is inclusive
 * @param high the upper bound, or null if there is none
 * @param highIncluded whether the upper bound is inclusive
 * @param empty whether the range contains no value
 * @param key maps the values to the bytes that the tag, the bounds and the order refer to, or null if these are the values
 */
record FieldRange(
        int field,
        int tag,
        byte @Nullable [] low,
        boolean lowIncluded,
        byte @Nullable [] high,
        boolean highIncluded,
        boolean empty,
        @Nullable SortKey key) {
    /** The tag of a range that contains all values, followed by null. */
    static final int ANY_TAG = Integer.MIN_VALUE;

    /**
     * Returns the range for the field of the first order or, without one, of the first range condition. Returns null if
     * there is neither.
     */
    static @Nullable FieldRange of(List<Condition> conditions) {
        Condition order = Condition.firstOrder(conditions);
        FieldRange range = null;
        for (Condition condition : conditions) {
            if (condition.comparison() == Comparison.NOT_EQUAL
                    || condition.isOrder()
                    || order != null && condition.field() != order.field()) {
                continue;
            }
            if (range == null) {
                byte tag = condition.value().length == 0 ? 0 : condition.value()[0];
                range = new FieldRange(condition.field(), tag, null, true, null, true, false, null);
            }
            if (condition.field() == range.field) {
                range = range.and(condition);
            }
        }
        if (range == null && order != null) {
            return new FieldRange(order.field(), ANY_TAG, null, true, null, true, false, null);
        }
        return range == null || range.low == null || range.high == null ? range : range.checked(range.low, range.high);
    }

    /** Like {@link #of}, for a template of the given type that compares by value. */
    static @Nullable FieldRange byValue(List<Condition> conditions, TypeNode type) {
        FieldRange plain = of(conditions);
        SortKey key = plain == null
                ? null
                : SortKey.of(plain.field < 0 ? "" : type.fieldType(plain.field), plain.field, conditions);
        if (key == null) {
            return plain;
        }
        // Any value that a list of constants lacks has the key after the last constant.
        FieldRange range = Objects.requireNonNull(of(conditions.stream()
                .map(each -> each.isOrder() || each.comparison() == Comparison.NOT_EQUAL
                        ? each
                        : new Condition(
                                each.field(),
                                key.constants() == null ? each.comparison() : Comparison.LESS,
                                key.apply(each.value())))
                .toList()));
        return new FieldRange(
                range.field, range.tag, range.low, range.lowIncluded, range.high, range.highIncluded, range.empty, key);
    }

    /** Returns the packed fields that {@link #valueStart} and {@link #valueEnd} expect: the entry's, or just its key. */
    byte[] keyed(byte[] fields) {
        if (key == null) {
            return fields;
        }
        int at = offsetIn(fields);
        int start = field < 0 ? -1 : PackedFields.valueStart(fields, at);
        return PackedFields.pack(new byte[][] {
            start < 0 ? key.ofNull() : key.apply(Arrays.copyOfRange(fields, start, PackedFields.next(fields, at)))
        });
    }

    private FieldRange and(Condition condition) {
        byte[] value = condition.value();
        if (value.length == 0 || value[0] != tag) {
            return new FieldRange(field, tag, low, lowIncluded, high, highIncluded, true, key);
        }
        return switch (condition.comparison()) {
            case NOT_EQUAL, ORDER -> this;
            case LESS -> below(value, false);
            case AT_MOST -> below(value, true);
            case GREATER -> above(value, false);
            case AT_LEAST -> above(value, true);
        };
    }

    private FieldRange below(byte[] value, boolean included) {
        int order = high == null ? -1 : Arrays.compareUnsigned(value, high);
        if (order > 0) {
            return this;
        }
        return new FieldRange(field, tag, low, lowIncluded, value, included && (order < 0 || highIncluded), empty, key);
    }

    private FieldRange above(byte[] value, boolean included) {
        int order = low == null ? 1 : Arrays.compareUnsigned(value, low);
        if (order < 0) {
            return this;
        }
        return new FieldRange(
                field, tag, value, included && (order > 0 || lowIncluded), high, highIncluded, empty, key);
    }

    private FieldRange checked(byte[] least, byte[] most) {
        int order = Arrays.compareUnsigned(least, most);
        boolean none = order > 0 || order == 0 && !(lowIncluded && highIncluded);
        return new FieldRange(field, tag, low, lowIncluded, high, highIncluded, empty || none, key);
    }

    /** Compares two entries by the range's field, with null last, and then by age. */
    int compare(byte[] one, long oneId, byte[] other, long otherId) {
        int order = compareValues(keyed(one), this, keyed(other), false);
        return order != 0 ? order : Long.compare(oneId, otherId);
    }

    /**
     * Compares two entries of different versions of a class, which may have the range's field at different indexes and with
     * different widths.
     *
     * @param type the version to which this range belongs
     */
    int compare(TypeNode type, byte[] one, long oneId, FieldRange otherRange, byte[] other, long otherId) {
        int order = compareValues(keyed(one), otherRange, otherRange.keyed(other), field >= 0 && type.isResized(field));
        return order != 0 ? order : Long.compare(oneId, otherId);
    }

    private int compareValues(byte[] one, FieldRange otherRange, byte[] other, boolean isResized) {
        int mine = valueStart(one);
        int otherStart = otherRange.valueStart(other);
        if (mine < 0 || otherStart < 0) {
            return Boolean.compare(mine < 0, otherStart < 0);
        }
        int myEnd = valueEnd(one);
        int otherEnd = otherRange.valueEnd(other);
        return isResized
                ? WholeNumbers.compare(
                        Arrays.copyOfRange(one, mine, myEnd), Arrays.copyOfRange(other, otherStart, otherEnd))
                : Arrays.compareUnsigned(one, mine, myEnd, other, otherStart, otherEnd);
    }

    /** Returns the offset of the entry's value in the range's field, or -1 if that field is null or missing. */
    int valueStart(byte[] fields) {
        return field < 0 && key == null ? -1 : PackedFields.valueStart(fields, at(fields));
    }

    /** Returns the end offset of the entry's value, which must not be null. */
    int valueEnd(byte[] fields) {
        return PackedFields.next(fields, at(fields));
    }

    /** Returns whether the entry's value, which must have the range's tag, is above the upper bound. */
    boolean endsBefore(byte[] entry) {
        if (high == null) {
            return false;
        }
        byte[] fields = keyed(entry);
        int at = at(fields);
        int start = PackedFields.valueStart(fields, at);
        int order = Arrays.compareUnsigned(fields, start, PackedFields.next(fields, at), high, 0, high.length);
        return order > 0 || order == 0 && !highIncluded;
    }

    private int at(byte[] fields) {
        return key == null ? offsetIn(fields) : 0;
    }

    private int offsetIn(byte[] fields) {
        int at = 0;
        for (int i = 0; i < field; i++) {
            at = PackedFields.next(fields, at);
        }
        return at;
    }
}
