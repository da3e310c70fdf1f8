package org.gridspace.client;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Date;
import java.util.function.Predicate;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.ValueBounds;
import org.gridspace.entry.EnumRanks;
import org.gridspace.entry.SqlDates;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.SortKey;

/**
 * Validates and encodes the values that a query compares with one field.
 *
 * @param entryClass the class that has the field
 * @param index the field's index in the entry type
 * @param name the field's name, qualified with its class name, for error messages
 * @param type the field's declared type
 */
record QueryValueEncoder(Class<?> entryClass, int index, String name, Class<?> type) {
    /** Encodes a value that the field must equal, or differ from. */
    byte[] encode(Object value) {
        if (type == BigDecimal.class && value instanceof Number && !(value instanceof BigDecimal)) {
            throw new IllegalArgumentException(
                    name + " is a BigDecimal, whose scale counts for equality; pass a BigDecimal,"
                            + " or use between to accept any scale");
        }
        return encodeConverted(value);
    }

    private byte[] encodeConverted(Object value) {
        if (value == null) {
            throw new IllegalArgumentException(
                    name + " cannot be compared with null; omit the condition to match any value");
        }
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        Object fitting = value instanceof Number number ? fitting(number, boxed) : value;
        if (!boxed.isInstance(fitting)) {
            throw new IllegalArgumentException(name + " is a " + boxed.getName() + " and cannot be compared with a "
                    + value.getClass().getName() + "; pass a value of the field's type");
        }
        byte[] date = type == Date.class ? SqlDates.sortKey(Query.CODEC.encode(fitting)) : null;
        return date != null && EntryCodec.isOrdered(date) ? date : Query.CODEC.encodeFor(entryClass, index, fitting);
    }

    /** Returns the condition that the field is on one side of a limit. */
    Condition range(Comparison comparison, Comparable<?> limit) {
        byte[] encoded = encodeConverted(limit);
        if (!ValueBounds.isOrdered(MethodType.methodType(type).wrap().returnType()) || !EntryCodec.isOrdered(encoded)) {
            throw new IllegalArgumentException(
                    name + " cannot be used in a range condition: values of " + type.getTypeName()
                            + " have no order in a space; declare it as a number, a string, an enum or a time");
        } else if (limit instanceof Enum<?> constant) {
            return new Condition(
                    index,
                    Comparison.AT_LEAST,
                    constants(type, each -> comparison.accepts(each.ordinal() - constant.ordinal())));
        }
        boolean isLower = comparison == Comparison.LESS || comparison == Comparison.AT_LEAST;
        return new Condition(
                index, comparison, isLower ? ValueBounds.lowerBound(encoded) : ValueBounds.upperBound(encoded));
    }

    /** Returns the condition that orders matches by a field, with what its {@link SortKey} needs to know about the type. */
    static Condition order(int index, Class<?> type) {
        if (type.isEnum()) {
            return new Condition(index, Comparison.ORDER, constants(type, any -> true));
        }
        return type.isPrimitive()
                ? new Condition(index, Comparison.ORDER, Query.CODEC.encode(Array.get(Array.newInstance(type, 1), 0)))
                : Condition.orderBy(index);
    }

    /** Encodes the {@linkplain EnumRanks list} of an enum's constants that pass a test. */
    private static byte[] constants(Class<?> type, Predicate<Enum<?>> test) {
        return EnumRanks.encode(Arrays.stream(type.getEnumConstants())
                .filter(each -> test.test((Enum<?>) each))
                .map(Query.CODEC::encode)
                .toList());
    }

    /** Converts a number to the field's type, or returns it unchanged if there is no lossless conversion. */
    private Object fitting(Number value, Class<?> boxed) {
        if (boxed.isInstance(value) || value instanceof Double || value instanceof Float) {
            return boxed == Double.class && value instanceof Float ? (Object) value.doubleValue() : value;
        }
        boolean whole = value instanceof Byte
                || value instanceof Short
                || value instanceof Integer
                || value instanceof Long
                || value instanceof BigInteger;
        if (!whole) {
            return value;
        }
        var exact = new BigInteger(value.toString());
        try {
            return converted(exact, boxed, value);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    name + " is a " + boxed.getName() + ", and " + value
                            + " is out of range; pass a value of the field's type",
                    e);
        }
    }

    private static Object converted(BigInteger exact, Class<?> boxed, Number value) {
        if (boxed == Integer.class) {
            return exact.intValueExact();
        } else if (boxed == Long.class) {
            return exact.longValueExact();
        } else if (boxed == Short.class) {
            return exact.shortValueExact();
        } else if (boxed == Byte.class) {
            return exact.byteValueExact();
        } else if (boxed == BigInteger.class) {
            return exact;
        } else if (boxed == BigDecimal.class) {
            return new BigDecimal(exact);
        } else if (boxed == Double.class && exact.bitLength() <= 53) {
            return exact.doubleValue();
        } else if (boxed == Float.class && exact.bitLength() <= 24) {
            return exact.floatValue();
        }
        return value;
    }

    /** Returns the field's name. */
    @Override
    public String toString() {
        return name;
    }
}
