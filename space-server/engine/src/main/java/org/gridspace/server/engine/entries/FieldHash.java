package org.gridspace.server.engine.entries;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.Numbers;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.SqlDates;
import org.gridspace.entry.ValueFingerprint;
import org.gridspace.vocabulary.ValueTest;

/**
 * Hashes the entry fields that a bit mask selects. The hash is keyed, so that a client that does not know the key
 * cannot craft colliding entries. Collisions only cost time, because every match is compared byte by byte. The mixing
 * function is that of wyhash (Wang Yi, public domain): multiply two 64-bit values and fold the halves of the product.
 *
 * <p>Values that any template finds equal have the same hash at every feature level, so indexes stay valid when the level rises.
 */
public class FieldHash {
    /** The result when a selected field is null. Such an entry matches no template that sets those fields. */
    public static final long NONE = 0;

    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, java.nio.ByteOrder.LITTLE_ENDIAN);
    private static final long K0 = 0xa0761d6478bd642fL;
    private static final long K1 = 0xe7037ed1a0b428dbL;

    private final long key;
    private byte[] lastFields = {}; // the same hash is often requested several times in a row
    private long lastMask;
    private long lastHash;

    public FieldHash(long key) {
        this.key = key;
    }

    /**
     * Returns the hash of the selected fields, or {@link #NONE} if one of them is null.
     *
     * @param fields well-formed packed fields
     * @param mask bit i selects field i
     */
    public long of(byte[] fields, long mask) {
        if (fields == lastFields && mask == lastMask) {
            return lastHash;
        }
        lastFields = fields;
        lastMask = mask;
        lastHash = compute(fields, mask);
        return lastHash;
    }

    /** Returns the hash of one encoded value. */
    public long ofValue(byte[] value) {
        return bytes(value, 0, value.length, key);
    }

    /** Returns a keyed hash of two numbers. */
    public final long of(long number, long salt) {
        return mix(mix(key ^ number ^ K0, salt ^ K1) ^ salt, K1);
    }

    private long compute(byte[] fields, long mask) {
        long hash = key ^ mask * K0;
        int at = 0;
        for (long rest = mask; rest != 0; rest >>>= 1) {
            int end = PackedFields.next(fields, at);
            if ((rest & 1) != 0) {
                int start = PackedFields.valueStart(fields, at);
                if (start < 0) {
                    return NONE;
                }
                hash = value(fields, start, end, hash);
            }
            at = end;
        }
        return hash == NONE ? 1 : hash;
    }

    private static long value(byte[] fields, int start, int end, long seed) {
        if (Numbers.isNumber(fields, start, end)) {
            return mix(mix(seed ^ Numbers.hash(fields, start), K1) ^ seed, K0);
        }
        byte[] date = SqlDates.asDate(fields, start, end);
        if (date != null) {
            return bytes(date, 0, date.length, seed);
        }
        long fingerprint =
                ValueTest.isComposite(fields, start, end) ? ValueFingerprint.hash(fields, start, end, seed) : 0;
        if (fingerprint != 0) {
            return mix(seed ^ fingerprint, K1);
        }
        int ordinal = EnumValues.ordinalOffset(fields, start, end);
        return ordinal < 0
                ? bytes(fields, start, end, seed)
                : bytes(fields, ordinal + EnumValues.ORDINAL_BYTES, end, bytes(fields, start, ordinal, seed));
    }

    private static long bytes(byte[] data, int start, int end, long seed) {
        long hash = mix(seed ^ K1, (end - start) ^ K0);
        int at = start;
        for (; at + 8 <= end; at += 8) {
            hash = mix(hash ^ (long) LONGS.get(data, at), K1);
        }
        long tail = 0;
        for (int i = end - 1; i >= at; i--) {
            tail = tail << 8 | (data[i] & 0xff);
        }
        return mix(hash ^ tail, K0);
    }

    private static long mix(long a, long b) {
        return a * b ^ Math.multiplyHigh(a, b);
    }
}
