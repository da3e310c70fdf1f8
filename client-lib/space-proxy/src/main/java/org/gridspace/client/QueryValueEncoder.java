package org.gridspace.client;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.gridspace.codec.EntryCodec;
import org.gridspace.codec.ValueBounds;

/**
 * Validates and encodes the values that a query compares with one field.
 *
 * @param entryClass the class that has the field
 * @param name the field's name, qualified with its class name, for error messages
 * @param type the field's declared type
 */
record QueryValueEncoder(Class<?> entryClass, String name, Class<?> type) {
    /** Encodes the value as it would be encoded in the field. */
    byte[] encode(Object value) {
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
        return Query.CODEC.encodeFor(entryClass, fitting);
    }

    /** Encodes the value like {@link #encode}, and checks that the encoding of its type preserves order. */
    byte[] encodeOrdered(Object value) {
        byte[] encoded = encode(value);
        if (!EntryCodec.isOrdered(encoded)) {
            throw new IllegalArgumentException(name + " cannot be used in a range condition: values of "
                    + value.getClass().getName() + " have no order in a space; use is or isNot");
        }
        return encoded;
    }

    /** Returns the smallest encoding of a value equal to {@code limit}, for {@code <} and {@code >=}. */
    byte[] encodeLowerBound(Comparable<?> limit) {
        return ValueBounds.lowerBound(encodeOrdered(limit));
    }

    /** Returns the largest encoding of a value equal to {@code limit}, for {@code <=} and {@code >}. */
    byte[] encodeUpperBound(Comparable<?> limit) {
        return ValueBounds.upperBound(encodeOrdered(limit));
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
