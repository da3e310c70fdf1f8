package org.gridspace.entry;

import java.util.Arrays;
import java.util.List;

/**
 * What two versions of an entry class have in common: the fields that the same class declares in both, under the same name and with the same type, where a
 * primitive type counts as its wrapper. Turns fields of the one into fields of the other; what the one hasn't is null in the other. Immutable.
 */
public final class CommonFields {
    private static final short NONE = -1;

    private final short[] sources; // for each field of the other, which field of the one it is

    private CommonFields(short[] sources) {
        this.sources = sources;
    }

    /**
     * From one version to another.
     *
     * @throws IllegalArgumentException if they aren't versions of one class
     */
    public static CommonFields of(EntryType from, EntryType to) {
        if (!from.isVersionOf(to)) {
            throw new IllegalArgumentException(from.className() + " and " + to.className() + " are different classes");
        }
        short[] sources = new short[to.fieldCount()];
        int field = 0;
        int before = 0;
        for (int level = 0; level < to.levels().size(); level++) {
            List<EntryType.Field> theirs = from.levels().get(level).fields();
            int next = 0;
            for (EntryType.Field wanted : to.levels().get(level).fields()) {
                while (next < theirs.size() && theirs.get(next).name().compareTo(wanted.name()) < 0) {
                    next++;
                }
                boolean has = next < theirs.size() && isSame(theirs.get(next), wanted);
                sources[field++] = has ? (short) (before + next) : NONE;
            }
            before += theirs.size();
        }
        return new CommonFields(sources);
    }

    /** Where the one has a field of the other, or -1. */
    public int placeOf(int field) {
        return sources[field];
    }

    /** The fields of an entry or template of the one, or of a subclass of it, as fields of the other. */
    public byte[] translate(byte[] fields) {
        byte[] translated = new byte[fields.length + sources.length];
        int end = 0;
        int at = 0;
        int field = 0;
        for (short source : sources) { // they ascend
            if (source == NONE) {
                end++;
                continue;
            }
            for (; field < source; field++) {
                at = PackedFields.next(fields, at);
            }
            int length = PackedFields.next(fields, at) - at;
            System.arraycopy(fields, at, translated, end, length);
            end += length;
        }
        return Arrays.copyOf(translated, end);
    }

    private static boolean isSame(EntryType.Field one, EntryType.Field other) {
        return one.name().equals(other.name())
                && (one.typeName().equals(other.typeName())
                        || wrapper(one.typeName()).equals(wrapper(other.typeName())));
    }

    private static String wrapper(String typeName) {
        return switch (typeName) {
            case "boolean" -> "java.lang.Boolean";
            case "byte" -> "java.lang.Byte";
            case "char" -> "java.lang.Character";
            case "short" -> "java.lang.Short";
            case "int" -> "java.lang.Integer";
            case "long" -> "java.lang.Long";
            case "float" -> "java.lang.Float";
            case "double" -> "java.lang.Double";
            default -> typeName;
        };
    }
}
