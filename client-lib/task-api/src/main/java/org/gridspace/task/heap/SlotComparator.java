package org.gridspace.task.heap;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.gridspace.common.Sha256;

/**
 * Decides whether two encodings of a shared field or array element (a slot) represent the same value. The bytes of a
 * serialized value depend on the process that wrote them: on its authentication keys, on its release, and on details
 * such as the capacity of a hash table. Such slots are therefore compared by how this process serializes their values.
 * Thread-safe.
 */
final class SlotComparator {
    /** The digest of each slot's local serialization. Arrays are compared by identity. */
    private final Map<byte[], byte[]> digests = Collections.synchronizedMap(new WeakHashMap<>());

    /** Records the result of {@link HeapPort#write} for the value that was read from, or written to, a slot. */
    void record(byte[] slot, byte[] serialized) {
        digests.put(slot, Sha256.of(serialized));
    }

    /** Returns whether the slot is known to hold the value for which {@link HeapPort#write} gave these bytes. */
    boolean holds(byte[] slot, byte[] serialized) {
        byte[] known = digests.get(slot);
        return known != null && Arrays.equals(known, Sha256.of(serialized));
    }

    /** Returns whether the slots are known to hold the same value. */
    boolean areSame(byte[] one, byte[] other) {
        if (Arrays.equals(one, other)) {
            return true;
        }
        byte[] digest = digests.get(one);
        return digest != null && Arrays.equals(digest, digests.get(other));
    }
}
