package org.gridspace.entry;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lists enum constants in the order of a reader's version of their enum. A condition carries such a list in place of a bound,
 * because the stored positions may be those of another version. It is encoded like a hash set. Immutable.
 */
public final class EnumRanks {
    private static final int TAG = 0x40;

    /** More constants than the JVM's limit on the size of a method allows. */
    private static final int MAX_CONSTANTS = 8192;

    private final List<byte[]> constants;
    private final Map<String, Integer> ranks = new HashMap<>();

    private EnumRanks(List<byte[]> constants) {
        this.constants = constants;
        for (byte[] each : constants) {
            ranks.putIfAbsent(nameOf(each, 0, each.length), ranks.size());
        }
    }

    /** Encodes a list of encoded constants. */
    public static byte[] encode(List<byte[]> constants) {
        var list = new ByteArrayOutputStream();
        list.write(TAG);
        constants.forEach(list::writeBytes);
        list.write(0);
        return list.toByteArray();
    }

    /** Returns the list in a value, or null if the value is something else. Accepts any bytes. */
    public static @Nullable EnumRanks decode(byte[] value) {
        if (value.length < 2 || value[0] != TAG) {
            return null;
        }
        var constants = new ArrayList<byte[]>();
        int at = 1;
        while (at < value.length - 1) {
            int ordinal = EnumValues.ordinalOffset(value, at, value.length);
            if (ordinal < 0 || constants.size() == MAX_CONSTANTS) {
                return null;
            }
            int end = ordinal + EnumValues.ORDINAL_BYTES;
            while (end < value.length - 1 && value[end] != 0) {
                end++;
            }
            constants.add(Arrays.copyOfRange(value, at, end + 1));
            at = end + 1;
        }
        return new EnumRanks(List.copyOf(constants));
    }

    /** Returns the encoded constants, which must not be modified. */
    public List<byte[]> constants() {
        return constants;
    }

    /** Returns the constants that the other list has too. */
    public EnumRanks alsoIn(EnumRanks other) {
        return new EnumRanks(constants.stream()
                .filter(each -> other.contains(each, 0, each.length))
                .toList());
    }

    /** Returns whether the list has the constant from {@code start} to {@code end}. */
    public boolean contains(byte[] bytes, int start, int end) {
        return ranks.containsKey(nameOf(bytes, start, end));
    }

    /** Returns bytes that sort as the list does, with all other values after it. */
    public byte[] sortKey(byte[] value) {
        int rank = ranks.getOrDefault(nameOf(value, 0, value.length), MAX_CONSTANTS);
        return new byte[] {EnumValues.TAG, (byte) (rank >> Byte.SIZE), (byte) rank};
    }

    /** Returns the class and the name of a constant, or an empty string for any other value. */
    private static String nameOf(byte[] bytes, int start, int end) {
        int ordinal = EnumValues.ordinalOffset(bytes, start, end);
        int name = ordinal + EnumValues.ORDINAL_BYTES;
        return ordinal < 0
                ? ""
                : new String(bytes, start, ordinal - start, ISO_8859_1)
                        + new String(bytes, name, end - name, ISO_8859_1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EnumRanks that && ranks.equals(that.ranks);
    }

    @Override
    public int hashCode() {
        return ranks.hashCode();
    }
}
