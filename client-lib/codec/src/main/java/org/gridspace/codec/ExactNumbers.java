package org.gridspace.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Converts a number to another class only if the result has exactly the same value. */
final class ExactNumbers {
    /** Limits the time and memory that a stored number can cost. Every {@code double} is within the limit. */
    private static final int MAX_DIGITS = 1_100;

    private ExactNumbers() {}

    /** Returns the equal instance of a wrapper class, {@code BigInteger} or {@code BigDecimal}, or null if there is none. */
    static @Nullable Object convert(Object value, Class<?> type) {
        boolean isBinary = value instanceof Float || value instanceof Double;
        if (isBinary && type == Double.class) {
            return ((Number) value).doubleValue();
        } else if (isBinary && type == Float.class) {
            double number = ((Number) value).doubleValue();
            return Double.compare((float) number, number) == 0 ? (Object) (float) number : null;
        }
        BigDecimal exact = exactValue(value);
        if (exact == null || isBinary && type == BigDecimal.class && !isAsPrinted(exact, value)) {
            return null;
        }
        Object converted = nearest(exact, type);
        BigDecimal result = converted == null ? null : exactValue(converted);
        return result != null && result.compareTo(exact) == 0 ? converted : null;
    }

    /** The {@code double} 0.1 has no single decimal: it is printed as 0.1, but its value is slightly greater. */
    private static boolean isAsPrinted(BigDecimal exact, Object binary) {
        return exact.scale() <= 0 || exact.compareTo(new BigDecimal(binary.toString())) == 0;
    }

    private static @Nullable BigDecimal exactValue(Object value) {
        BigDecimal exact;
        if (value instanceof Byte || value instanceof Short || value instanceof Integer || value instanceof Long) {
            exact = BigDecimal.valueOf(((Number) value).longValue());
        } else if (value instanceof Float || value instanceof Double) {
            double number = ((Number) value).doubleValue();
            exact = Double.isFinite(number) ? new BigDecimal(number) : null;
        } else if (value.getClass() == BigInteger.class) { // a subclass could run its own code
            exact = new BigDecimal((BigInteger) value);
        } else {
            exact = value.getClass() == BigDecimal.class ? (BigDecimal) value : null;
        }
        return exact == null
                        || Math.abs((long) exact.scale()) > MAX_DIGITS
                        || exact.unscaledValue().bitLength() > 4 * MAX_DIGITS
                ? null
                : exact;
    }

    private static @Nullable Object nearest(BigDecimal exact, Class<?> type) {
        return switch (type.getName()) {
            case "java.lang.Byte" -> exact.byteValue();
            case "java.lang.Short" -> exact.shortValue();
            case "java.lang.Integer" -> exact.intValue();
            case "java.lang.Long" -> exact.longValue();
            case "java.lang.Float" -> exact.floatValue();
            case "java.lang.Double" -> exact.doubleValue();
            case "java.math.BigInteger" -> exact.toBigInteger();
            case "java.math.BigDecimal" -> exact;
            default -> null;
        };
    }
}
