package org.gridspace.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.UUID;

/**
 * Encodes and decodes booleans, numbers, characters, strings and UUIDs. Within a class, the encoded bytes sort in
 * {@code compareTo} order.
 */
final class ScalarCodecs {
    /** Maximum number of significant digits of a decimal in the order-preserving encoding. */
    static final int ORDERED_DIGITS = 1000;

    private static final int NEGATIVE = 1;
    private static final int ZERO = 2;
    private static final int POSITIVE = 3;

    private ScalarCodecs() {}

    static void register(CodecRegistry registry) {
        registry.writing(Boolean.class, (out, value) -> out.writeByte((Boolean) value ? TypeTag.TRUE : TypeTag.FALSE));
        registry.reading(TypeTag.FALSE, in -> false);
        registry.reading(TypeTag.TRUE, in -> true);
        registry.add(TypeTag.BYTE, Byte.class, (ValueWriter out, Byte value) -> out.writeByte(value ^ 0x80), in ->
                (byte) (in.readByte() ^ 0x80));
        registry.add(
                TypeTag.SHORT, Short.class, (ValueWriter out, Short value) -> out.putRawShort(value ^ 0x8000), in ->
                        (short) (in.rawShort() ^ 0x8000));
        registry.add(
                TypeTag.CHARACTER, Character.class, (ValueWriter out, Character value) -> out.putRawShort(value), in ->
                        (char) in.rawShort());
        registry.add(TypeTag.INTEGER, Integer.class, ValueWriter::putInt, ValueReader::getInt);
        registry.add(TypeTag.LONG, Long.class, ValueWriter::putLong, ValueReader::getLong);
        registry.add(TypeTag.FLOAT, Float.class, ValueWriter::putFloat, ValueReader::getFloat);
        registry.add(TypeTag.DOUBLE, Double.class, ValueWriter::putDouble, ValueReader::getDouble);
        registry.add(TypeTag.STRING, String.class, ValueWriter::putText, ValueReader::text);
        registry.add(
                TypeTag.BIG_INTEGER, BigInteger.class, ScalarCodecs::writeBigInteger, ScalarCodecs::readBigInteger);
        registry.writing(BigDecimal.class, (out, value) -> writeBigDecimal(out, (BigDecimal) value));
        registry.reading(TypeTag.BIG_DECIMAL, ScalarCodecs::readBigDecimal);
        registry.reading(TypeTag.LONG_DECIMAL, ScalarCodecs::readLongDecimal);
        registry.add(
                TypeTag.UUID,
                UUID.class,
                (ValueWriter out, UUID value) -> {
                    out.putLong(value.getMostSignificantBits());
                    out.putLong(value.getLeastSignificantBits());
                },
                in -> new UUID(in.getLong(), in.getLong()));
    }

    /** Writes the byte count, negated for a negative value, followed by the two's complement bytes. */
    private static void writeBigInteger(ValueWriter out, BigInteger value) {
        byte[] bytes = value.toByteArray();
        out.putCompact(value.signum() < 0 ? -bytes.length : bytes.length);
        out.writeBytes(bytes);
    }

    private static BigInteger readBigInteger(ValueReader in) throws UnreadableValue {
        long length = Math.abs(in.compact());
        if (length < 1 || length > in.limit() - in.position()) {
            throw UnreadableValue.malformed("invalid integer");
        }
        return new BigInteger(in.readBytes((int) length));
    }

    /**
     * Writes the sign, the power of ten, the significant digits and the scale. Each byte holds two digits as a value
     * from 1 to 100, and 0 terminates the digits. For a negative number, the power and the digits are complemented. The
     * encodings of 1.0 and 1.00 differ only in the scale.
     */
    private static void writeBigDecimal(ValueWriter out, BigDecimal value) {
        if (value.precision() > ORDERED_DIGITS) {
            out.writeByte(TypeTag.LONG_DECIMAL);
            out.putInt(value.scale());
            writeBigInteger(out, value.unscaledValue());
            return;
        }
        out.writeByte(TypeTag.BIG_DECIMAL);
        int sign = value.signum();
        out.writeByte(sign < 0 ? NEGATIVE : sign > 0 ? POSITIVE : ZERO);
        if (sign != 0) {
            String all = value.unscaledValue().abs().toString();
            int count = all.length();
            long power = (long) count - value.scale();
            out.putCompact(sign < 0 ? ~power : power);
            while (all.charAt(count - 1) == '0') {
                count--;
            }
            int flip = sign < 0 ? 0xff : 0;
            for (int i = 0; i < count; i += 2) {
                int pair = (all.charAt(i) - '0') * 10 + (i + 1 < count ? all.charAt(i + 1) - '0' : 0);
                out.writeByte(pair + 1 ^ flip);
            }
            out.writeByte(flip);
        }
        out.putInt(value.scale());
    }

    private static BigDecimal readBigDecimal(ValueReader in) throws UnreadableValue {
        int sign = in.readByteUnsigned();
        if (sign == ZERO) {
            return new BigDecimal(BigInteger.ZERO, in.getInt());
        }
        if (sign != NEGATIVE && sign != POSITIVE) {
            throw UnreadableValue.malformed("invalid decimal");
        }
        int flip = sign == NEGATIVE ? 0xff : 0;
        long compact = in.compact();
        long power = sign == NEGATIVE ? ~compact : compact;
        var digits = new StringBuilder();
        for (int b = in.readByteUnsigned() ^ flip; b != 0; b = in.readByteUnsigned() ^ flip) {
            if (b > 100 || digits.length() > ORDERED_DIGITS) {
                throw UnreadableValue.malformed("invalid decimal");
            }
            digits.append((char) ('0' + (b - 1) / 10)).append((char) ('0' + (b - 1) % 10));
        }
        int scale = in.getInt();
        long count =
                power + scale; // the encoder bounds the power; the check below rejects a corrupt one, even if the sum
        // overflows
        if (power > 1L << 33
                || power < -(1L << 33)
                || count < 1
                || count > ORDERED_DIGITS
                || digits.length() > count + 1) {
            throw UnreadableValue.malformed("invalid decimal");
        }
        if (digits.length() > count) {
            digits.setLength((int) count); // the last pair was padded with a zero
        }
        while (digits.length() < count) {
            digits.append('0');
        }
        var unscaled = new BigInteger(digits.toString());
        return new BigDecimal(sign == NEGATIVE ? unscaled.negate() : unscaled, scale);
    }

    /**
     * Reads a decimal, starting at its sign, and returns the smallest scale that preserves all of its digits. The
     * digits end before position {@code end}.
     */
    static long leastScale(ValueReader in, int end) throws UnreadableValue {
        int sign = in.readByteUnsigned();
        if (sign == ZERO) {
            return 0;
        }
        long power = sign == NEGATIVE ? ~in.compact() : in.compact();
        int flip = sign == NEGATIVE ? 0xff : 0;
        int digits = 0;
        while (in.position() < end - 1) {
            int pair = (in.readByteUnsigned() ^ flip) - 1;
            digits += in.position() == end - 1 && pair % 10 == 0 ? 1 : 2;
        }
        return digits - power;
    }

    private static BigDecimal readLongDecimal(ValueReader in) throws UnreadableValue {
        int scale = in.getInt();
        return new BigDecimal(readBigInteger(in), scale);
    }
}
