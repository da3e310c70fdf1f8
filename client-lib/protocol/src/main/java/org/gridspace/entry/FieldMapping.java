package org.gridspace.entry;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Maps the fields of one version of an entry class (the source) to those of another version (the target). Two fields
 * correspond if the same class declares them with the same name and type; a primitive type counts as its wrapper.
 * From a {@linkplain WholeNumbers#COMPARED_BY_VALUE_SINCE feature level} on, whole numbers of different widths also
 * correspond; such a field is <em>resized</em>. Target fields that the source lacks become null. Immutable.
 */
public final class FieldMapping {
    private static final short NONE = -1;
    private static final byte[] NO_WIDTHS = {};

    private final short[] sources; // source index of each target field

    /** The widths of each target field in both versions if it is resized, and otherwise 0. Empty if no field is resized. */
    private final byte[] sourceWidths;

    private final byte[] targetWidths;

    private FieldMapping(short[] sources, byte[] sourceWidths, byte[] targetWidths) {
        this.sources = sources;
        this.sourceWidths = sourceWidths;
        this.targetWidths = targetWidths;
    }

    /**
     * Creates the mapping from one version of a class to another that a space at the given feature level uses for this
     * release's clients.
     *
     * @throws IllegalArgumentException if the types are not versions of the same class
     */
    public static FieldMapping of(EntryType from, EntryType to, int level) {
        return level < WholeNumbers.COMPARED_BY_VALUE_SINCE
                ? of(from, to)
                : of(from, to, (one, other) -> isSameType(one, other) || differInWidth(one, other));
    }

    /**
     * Creates the mapping between the fields that have the same type in both versions.
     *
     * @throws IllegalArgumentException if the types are not versions of the same class
     */
    public static FieldMapping of(EntryType from, EntryType to) {
        return of(from, to, FieldMapping::isSameType);
    }

    /**
     * Creates the mapping for {@link EntryType#BY_VALUE}, in which all {@linkplain Numbers numbers} correspond.
     *
     * @throws IllegalArgumentException if the types are not versions of the same class
     */
    public static FieldMapping byValue(EntryType from, EntryType to) {
        return of(
                from, to, (one, other) -> isSameType(one, other) || Numbers.isNumeric(one) && Numbers.isNumeric(other));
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
        byte[] sourceWidths = new byte[sources.length];
        byte[] targetWidths = new byte[sources.length];
        boolean resizes = false;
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
                if (has && differInWidth(sourceFields.get(next).typeName(), wanted.typeName())) {
                    sourceWidths[field] =
                            (byte) WholeNumbers.widthOf(sourceFields.get(next).typeName());
                    targetWidths[field] = (byte) WholeNumbers.widthOf(wanted.typeName());
                    resizes = true;
                }
                sources[field++] = has ? (short) (before + next) : NONE;
            }
            before += sourceFields.size();
        }
        return new FieldMapping(sources, resizes ? sourceWidths : NO_WIDTHS, resizes ? targetWidths : NO_WIDTHS);
    }

    /** Returns the index of the source field that corresponds to a target field, or -1 if there is none. */
    public int sourceIndex(int field) {
        return sources[field];
    }

    /** Returns a copy in which a target field that has no source gets one, unless another field has that source. */
    public FieldMapping withSource(int field, int source) {
        for (short used : sources) {
            if (used == source) {
                return this;
            }
        }
        short[] changed = sources.clone();
        changed[field] = (short) source;
        return new FieldMapping(changed, sourceWidths, targetWidths);
    }

    /** Returns whether each field has the same source in another mapping. */
    public boolean hasSourcesOf(FieldMapping other) {
        return Arrays.equals(sources, other.sources);
    }

    /** Returns whether any field is resized. */
    public boolean resizes() {
        return targetWidths.length > 0;
    }

    /** Returns the width of a target field if it is resized, and otherwise 0. */
    public int resizedWidth(int field) {
        return resizes() ? targetWidths[field] : 0;
    }

    /**
     * Translates packed fields, and gives each resized field its equal value in the target's width. The field becomes null
     * if there is no such value, or if its value does not have the source's width.
     */
    public byte[] translateAndResize(byte[] fields) {
        byte[] translated = translate(fields);
        if (!resizes()) {
            return translated;
        }
        var resized = new ByteArrayOutputStream(translated.length); // may exceed the size limit of a stored entry
        int at = 0;
        for (int i = 0; i < sources.length; i++) {
            int end = PackedFields.next(translated, at);
            if (targetWidths[i] == 0) {
                resized.write(translated, at, end - at);
            } else {
                resized.writeBytes(PackedFields.pack(new byte[][] {resize(i, translated, at)}));
            }
            at = end;
        }
        return resized.toByteArray();
    }

    private byte @Nullable [] resize(int field, byte[] fields, int at) {
        int start = PackedFields.valueStart(fields, at);
        int end = PackedFields.next(fields, at);
        return start < 0 || end - start != 1 + sourceWidths[field]
                ? null
                : WholeNumbers.resize(Arrays.copyOfRange(fields, start, end), targetWidths[field]);
    }

    /**
     * Arranges the packed fields of an entry or template of the source type, or of a subclass, in the layout of the target
     * type. The values stay as they are.
     */
    public byte[] translate(byte[] fields) {
        byte[] translated = new byte[fields.length + sources.length];
        int end = 0;
        int at = 0;
        int field = 0;
        for (short source : sources) {
            if (source == NONE) {
                end++;
                continue;
            }
            if (source < field) { // only a renamed field is out of order
                field = 0;
                at = 0;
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

    private static boolean differInWidth(String one, String other) {
        int width = WholeNumbers.widthOf(one);
        int otherWidth = WholeNumbers.widthOf(other);
        return width != 0 && otherWidth != 0 && width != otherWidth;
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
