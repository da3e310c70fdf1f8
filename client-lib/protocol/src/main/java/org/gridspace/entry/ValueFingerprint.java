package org.gridspace.entry;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reduces an encoded collection, record, optional or array of objects to 64 bits that are the same for values that Java finds
 * equal. They depend neither on the class of a list, set or map, nor on the order of a set or map, the position of an enum
 * constant, the type of a number, or the fields that are null. The methods accept any bytes, and their results are part of the
 * engine's behavior. Use one instance per value.
 */
public final class ValueFingerprint {
    // The tags are those of the codec's TypeTag.
    private static final int NULL = 0x01;
    private static final int FALSE = 0x02;
    private static final int CHARACTER = 0x06;
    private static final int OBJECTS = 0x28;
    private static final int LIST = 0x30;
    private static final int SET = 0x40;
    private static final int ENUM_SET = 0x48;
    private static final int MAP = 0x50;
    private static final int ENUM_MAP = 0x59;
    private static final int OPTIONAL = 0x60;
    private static final int VIEW = 0x6f;
    private static final int OBJECT = 0x70;
    private static final int RECORD = 0x71;
    static final int SERIALIZED = 0x72;

    private static final int MAX_DEPTH = 2 * 256;
    private static final int[] ARRAY_ELEMENT_BYTES = {1, 1, 2, 2, 4, 8, 4, 8};

    /** The sizes after the tags from {@code Date} to {@code YearMonth}, without the name of a zone. */
    private static final int[] TIME_BYTES = {8, 12, 12, 6, 8, 14, 16, 16, 4, 5};

    private final ByteBuffer in;
    private final long seed;
    private final @Nullable Shape wanted;
    private final boolean isWanted;
    private List<Named> names = new ArrayList<>();
    private int depth;
    private int views;
    private boolean isUncertain;
    private long value;

    /** The classes and fields in the wanted value of a condition. Fields and classes are identified by their hashes. */
    private static final class Shape {
        private final Set<Long> known = new HashSet<>();
        private final Set<Long> zeros = new HashSet<>();
        private final BitSet collectionLevels = new BitSet();
    }

    private static final class Named {
        private final long name;
        private long @Nullable [] fields;

        Named(long name) {
            this.name = name;
        }
    }

    private ValueFingerprint(byte[] bytes, int start, int end, long seed, @Nullable Shape wanted, boolean isWanted) {
        this.in = ByteBuffer.wrap(bytes, start, end - start);
        this.seed = seed;
        this.wanted = wanted;
        this.isWanted = isWanted;
    }

    /** Returns whether a value with the given first byte can be equal to one with other bytes. */
    public static boolean isComposite(int tag) {
        return tag >= OBJECTS && tag <= OPTIONAL || tag == VIEW || tag == RECORD;
    }

    /** Returns a keyed hash of a composite value, which is the same for all values that a condition finds equal, or 0 if it is malformed. */
    public static long hash(byte[] bytes, int start, int end, long seed) {
        return new ValueFingerprint(bytes, start, end, seed, null, false).compute().value;
    }

    /** Returns the fingerprint of a composite value that a condition wants. */
    public static ValueFingerprint ofWanted(byte[] bytes, int start, int end) {
        return new ValueFingerprint(bytes, start, end, 0, new Shape(), true).compute();
    }

    /** Returns whether a stored value equals this wanted one, or empty if its classes would be needed to tell. */
    public Optional<Boolean> isEqual(byte[] bytes, int start, int end) {
        ValueFingerprint stored = new ValueFingerprint(bytes, start, end, 0, wanted, false).compute();
        return isUncertain || stored.isUncertain
                ? Optional.empty()
                : Optional.of(stored.value == value && isComposite(bytes[start]));
    }

    private ValueFingerprint compute() {
        try {
            long hash = next();
            isUncertain |= in.hasRemaining();
            value = in.hasRemaining() ? 0 : hash;
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException malformed) {
            isUncertain = true;
        }
        names = List.of();
        return this;
    }

    private long next() {
        if (++depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested too deeply");
        }
        int start = in.position();
        int tag = in.get();
        if (wanted != null && isWanted && tag >= LIST && tag <= ENUM_MAP) {
            wanted.collectionLevels.set(depth - views);
        }
        long hash = switch (tag) {
            case EnumValues.TAG -> {
                long type = named().name;
                skip(EnumValues.ORDINAL_BYTES);
                yield mix(type, text());
            }
            case OBJECTS -> {
                named();
                yield elements(OBJECTS);
            }
            case 0x30, 0x31, 0x33, 0x34, 0x35, 0x36, 0x37, 0x38 -> elements(LIST);
            case 0x32, 0x39, 0x3a -> elements(tag); // queues
            case 0x40, 0x41, 0x42, 0x43, 0x44, 0x45, 0x46, 0x47 -> members(tag, false);
            case 0x50, 0x51, 0x52, 0x53, 0x54, 0x55, 0x56, 0x57, 0x58 -> members(tag, true);
            case ENUM_SET, ENUM_MAP -> constants(tag == ENUM_MAP);
            case OPTIONAL, 0x61, 0x62, 0x63, 0x67 -> mix(tag, next());
            case VIEW -> view();
            case OBJECT, RECORD -> object(tag);
            default -> scalar(tag, start);
        };
        depth--;
        return hash;
    }

    private long scalar(int tag, int start) {
        if (Numbers.sizeOf(tag) > 0) {
            skip(Numbers.sizeOf(tag) - 1);
            boolean isNegativeZero = Double.compare(Numbers.floor(in.array(), start), -0.0) == 0;
            return mix(isNegativeZero ? Numbers.FLOAT_TAG : Numbers.DOUBLE_TAG, Numbers.hash(in.array(), start));
        }
        switch (tag) {
            case NULL, FALSE, 0x03 -> {}
            case CHARACTER -> skip(Character.BYTES);
            case 0x0b -> skip(Math.abs(compact()));
            case 0x0c -> skipDecimal();
            case 0x0d -> {
                skip(Integer.BYTES);
                skip(Math.abs(compact()));
            }
            case 0x10, 0x13 -> text();
            case 0x11 -> skip(2 * Long.BYTES);
            case 0x1b -> {
                skip(TIME_BYTES[tag - 0x14]);
                text();
            }
            case 0x64 -> skip(1);
            case 0x65 -> skip(Integer.BYTES);
            case 0x66 -> skip(Long.BYTES);
            case 0x68 -> skip(varint());
            case SERIALIZED -> {
                skip(varint());
                onOpaque();
            }
            default -> skip(tag < 0x20 ? TIME_BYTES[tag - 0x14] : ARRAY_ELEMENT_BYTES[tag - 0x20] * varint());
        }
        return bytesSince(start);
    }

    /** An object with a class of its own may be the collection that is wanted at its level of nesting. */
    private void onOpaque() {
        isUncertain |= wanted != null && !isWanted && wanted.collectionLevels.get(depth - views);
    }

    private long view() {
        boolean hasEquals = in.get() % 8 != 0; // a view as a plain Collection has none
        views++;
        long backing = next();
        views--;
        return hasEquals ? backing : mix(VIEW, backing);
    }

    private void skipDecimal() {
        int sign = in.get();
        if (sign != 2) {
            compact();
            skipPast(sign == 1 ? -1 : 0);
        }
        skip(Integer.BYTES);
    }

    private long elements(int kind) {
        long hash = kind;
        while (hasMore()) {
            hash = mix(hash, next());
        }
        return mix(kind, hash);
    }

    private long members(int tag, boolean isMap) {
        if ((tag & 0xe) == 2) { // sorted, with a comparator
            next();
        }
        boolean isScoped = tag == SET || tag == 0x45 || tag == MAP || tag >= 0x54 && tag <= 0x56;
        long sum = 0;
        while (hasMore()) {
            long key = next(isScoped);
            sum += mix(key, isMap ? next(isScoped) : 0);
        }
        return mix(isMap ? MAP : SET, sum);
    }

    private long next(boolean isScoped) {
        List<Named> outer = names;
        names = isScoped ? new ArrayList<>(0) : outer;
        long hash = next();
        names = outer;
        return hash;
    }

    private long constants(boolean isMap) {
        long type = named().name;
        long sum = 0;
        while (hasMore()) {
            long mapped = isMap ? next() : 0;
            sum += mix(mix(type, text()), mapped);
        }
        return mix(isMap ? MAP : SET, sum);
    }

    /** A field that another version lacks is null or 0 in Java. A wanted 0 shows that its field is primitive. */
    private long object(int tag) {
        Named type = named();
        long sum = 0;
        for (long field : fieldsOf(type)) {
            int start = in.position();
            long hash = next();
            boolean isZero = isZero(start);
            if (wanted != null && isWanted) {
                Collections.addAll(wanted.known, type.name, field);
                if (isZero) {
                    wanted.zeros.add(field);
                }
            }
            if (in.get(start) != NULL && !(isZero && (wanted == null || wanted.zeros.contains(field)))) {
                sum += mix(field, hash);
                isUncertain |= wanted != null && wanted.known.contains(type.name) && !wanted.known.contains(field);
            }
        }
        if (tag == OBJECT) {
            onOpaque();
        }
        return mix(type.name, sum);
    }

    private long[] fieldsOf(Named type) {
        long[] fields = type.fields;
        if (fields == null) {
            long count = varint();
            if (count > Math.min(in.remaining(), Character.MAX_VALUE)) {
                throw new IllegalArgumentException("too many fields");
            }
            fields = new long[(int) count];
            Arrays.setAll(fields, i -> mix(type.name, text()));
            type.fields = fields;
        }
        return fields;
    }

    private boolean isZero(int start) {
        int tag = in.get(start);
        return tag == FALSE
                || tag == CHARACTER && in.getChar(start + 1) == 0
                || Numbers.sizeOf(tag) > 0 && Double.compare(Numbers.floor(in.array(), start), 0.0) == 0;
    }

    private Named named() {
        long index = varint();
        if (index == 0) {
            names.add(new Named(text()));
        }
        return names.get(index == 0 ? names.size() - 1 : (int) index - 1);
    }

    private boolean hasMore() {
        boolean isEnd = in.get(in.position()) == 0;
        skip(isEnd ? 1 : 0);
        return !isEnd;
    }

    private long text() {
        int start = in.position();
        skipPast(0);
        return bytesSince(start);
    }

    private void skipPast(int end) {
        int last;
        do {
            last = in.get();
        } while (last != end);
    }

    private void skip(long count) {
        if (count < 0 || count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(in.position() + (int) count);
    }

    private long varint() {
        long number = 0;
        int next = -1;
        for (int shift = 0; next < 0 && shift < Integer.SIZE; shift += 7) {
            next = in.get();
            number |= (next & 0x7fL) << shift;
        }
        return number;
    }

    private long compact() {
        int header = in.get() & 0xff;
        long number = header < 0x80 ? -1 : 0;
        for (int left = header < 0x80 ? 0x7f - header : header - 0x80; left > 0; left--) {
            number = number << Byte.SIZE | (in.get() & 0xff);
        }
        return number;
    }

    private long bytesSince(int start) {
        long hash = in.position() - start;
        int at = start;
        for (; at + Long.BYTES <= in.position(); at += Long.BYTES) {
            hash = mix(hash, in.getLong(at));
        }
        long tail = 0;
        for (; at < in.position(); at++) {
            tail = tail << Byte.SIZE | (in.get(at) & 0xff);
        }
        return mix(hash, tail);
    }

    private long mix(long hash, long next) {
        return scramble(scramble(hash ^ seed) + next);
    }

    /** The step and the finalizer of SplitMix64. */
    private static long scramble(long bits) {
        long mixed = bits + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }
}
