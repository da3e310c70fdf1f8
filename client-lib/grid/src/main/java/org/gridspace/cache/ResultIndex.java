package org.gridspace.cache;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.code.digest.Digest;
import org.jspecify.annotations.Nullable;

/** Maps keys to the unused results of earlier runs. Equal keys give their results in the order of submission. Not thread-safe. */
final class ResultIndex {
    /** The memory for one key, including its share of the table and of the spare room in the arrays. */
    private static final int BYTES_PER_KEY = 48;

    private static final int BYTES_PER_RESULT = 72;
    private static final int NONE = -1;

    private final List<StoredResult> results = new ArrayList<>();
    private int[] firstKeys = new int[16]; // of each result
    private long[] keys = new long[32]; // two numbers each
    private int[] owners = new int[16]; // the result of each key
    private int size;
    private int[] next = {};

    /** For each distinct key, the first unused entry, or the complement of the last entry once all are used. */
    private int[] table = {};

    private boolean isComplete = true;

    /** Reads the logs of runs, given oldest first. If they do not fit into the memory, the older ones are left out. */
    ResultIndex(List<Path> runs, long maxBytes) {
        for (int i = runs.size() - 1; i >= 0 && isComplete; i--) {
            ResultLog.scan(runs.get(i), (result, resultKeys) -> {
                isComplete =
                        (long) BYTES_PER_KEY * (size + resultKeys.size()) + (long) BYTES_PER_RESULT * results.size()
                                <= maxBytes;
                if (isComplete) {
                    add(result, resultKeys);
                }
                return isComplete;
            });
        }
        link();
    }

    private void add(StoredResult result, List<Digest> resultKeys) {
        if (results.size() + 1 >= firstKeys.length) {
            firstKeys = Arrays.copyOf(firstKeys, 2 * firstKeys.length);
        }
        if (size + resultKeys.size() > owners.length) {
            owners = Arrays.copyOf(owners, size + size / 2 + resultKeys.size());
            keys = Arrays.copyOf(keys, 2 * owners.length);
        }
        for (Digest key : resultKeys) {
            keys[2 * size] = key.high();
            keys[2 * size + 1] = key.low();
            owners[size++] = results.size();
        }
        results.add(result);
        firstKeys[results.size()] = size;
    }

    private void link() {
        next = new int[size];
        table = new int[Integer.highestOneBit(size + size / 3 + 1) * 2];
        Arrays.fill(table, Integer.MIN_VALUE);
        Comparator<StoredResult> order = Comparator.<StoredResult, Path>comparing(
                        result -> result.run, (one, other) -> one.equals(other) ? 0 : one.compareTo(other))
                .thenComparingLong(result -> result.sequence)
                .thenComparingLong(result -> result.index);
        IntStream.range(0, results.size())
                .boxed()
                .sorted(Comparator.comparing(results::get, order.reversed()))
                .forEachOrdered(result -> {
                    for (int entry = firstKeys[result + 1] - 1; entry >= firstKeys[result]; entry--) {
                        if (keys[2 * entry] != 0 || keys[2 * entry + 1] != 0) {
                            int slot = slotOf(keys[2 * entry], keys[2 * entry + 1]);
                            next[entry] = Math.max(NONE, table[slot]);
                            table[slot] = entry;
                        }
                    }
                });
    }

    private int slotOf(long high, long low) {
        for (int slot = (int) high & table.length - 1; ; slot = slot + 1 & table.length - 1) {
            int entry = table[slot] < 0 ? ~table[slot] : table[slot];
            if (table[slot] == Integer.MIN_VALUE || keys[2 * entry] == high && keys[2 * entry + 1] == low) {
                return slot;
            }
        }
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns whether all results have fit into the memory. */
    boolean isComplete() {
        return isComplete;
    }

    /** Removes and returns the first element with a key, or returns null if there is none. */
    StoredResult.@Nullable Element take(Digest key) {
        int slot = slotOf(key.high(), key.low());
        int entry = table[slot];
        if (entry < 0) {
            return null;
        }
        table[slot] = next[entry] == NONE ? ~entry : next[entry];
        return new StoredResult.Element(results.get(owners[entry]), entry - firstKeys[owners[entry]]);
    }

    /** Returns the first few results with a key that are not marked as used. */
    List<StoredResult> peek(Digest key, int most) {
        int slot = slotOf(key.high(), key.low());
        while (table[slot] >= 0 && results.get(owners[table[slot]]).isUsed) {
            take(key);
        }
        if (table[slot] < 0) {
            return List.of();
        }
        List<StoredResult> found = new ArrayList<>();
        for (int entry = table[slot], left = most; entry != NONE && left > 0; entry = next[entry], left--) {
            found.add(results.get(owners[entry]));
        }
        found.removeIf(result -> result.isUsed);
        return found;
    }
}
