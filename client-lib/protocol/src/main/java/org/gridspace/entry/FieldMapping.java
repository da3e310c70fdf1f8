package org.gridspace.entry;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Maps the fields of one version of an entry class (the source) to those of another version (the target). Two fields
 * correspond if the same class declares them with the same name and type; a primitive type counts as its wrapper.
 * Target fields that the source lacks become null. Immutable.
 */
public final class FieldMapping {
    private static final short NONE = -1;

    private final short[] sources; // source index of each target field

    private FieldMapping(short[] sources) {
        this.sources = sources;
    }

    /**
     * Creates the mapping from one version of a class to another.
     *
     * @throws IllegalArgumentException if the types are not versions of the same class
     */
    public static FieldMapping of(EntryType from, EntryType to) {
        return of(from, to, FieldMapping::isSameType);
    }

    /**
     * Creates a mapping in which fields correspond whatever their types are, for a reader that checks each value.
     *
     * @throws IllegalArgumentException if the types are not versions of the same class
     */
    public static FieldMapping byName(EntryType from, EntryType to) {
        return of(from, to, (one, other) -> true);
    }

    private static FieldMapping of(EntryType from, EntryType to, BiPredicate<String, String> typesCorrespond) {
        if (!from.isVersionOf(to)) {
            throw new IllegalArgumentException(from.className() + " and " + to.className() + " are different classes");
        }
        short[] sources = new short[to.fieldCount()];
        int field = 0;
        int before = 0;
        for (int level = 0; level < to.levels().size(); level++) {
            List<EntryType.Field> sourceFields = from.levels().get(level).fields();
            int next = 0;
            for (EntryType.Field wanted : to.levels().get(level).fields()) {
                while (next < sourceFields.size()
                        && sourceFields.get(next).name().compareTo(wanted.name()) < 0) {
                    next++;
                }
                boolean has = next < sourceFields.size()
                        && sourceFields.get(next).name().equals(wanted.name())
                        && typesCorrespond.test(sourceFields.get(next).typeName(), wanted.typeName());
                sources[field++] = has ? (short) (before + next) : NONE;
            }
            before += sourceFields.size();
        }
        return new FieldMapping(sources);
    }

    /** Returns the index of the source field that corresponds to a target field, or -1 if there is none. */
    public int sourceIndex(int field) {
        return sources[field];
    }

    /** Converts the packed fields of an entry or template of the source type, or of a subclass, to the target type. */
    public byte[] translate(byte[] fields) {
        byte[] translated = new byte[fields.length + sources.length];
        int end = 0;
        int at = 0;
        int field = 0;
        for (short source : sources) { // in ascending order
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

    private static boolean isSameType(String one, String other) {
        return wrapper(one).equals(wrapper(other));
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
