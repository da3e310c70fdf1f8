package org.gridspace.common;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A map of limited size that evicts the least recently used entry. Not thread-safe, even for reads. */
public final class LruMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    private final int maxSize;
    private final transient Consumer<? super V> onEviction;

    public LruMap(int maxSize) {
        this(maxSize, value -> {});
    }

    public LruMap(int maxSize, Consumer<? super V> onEviction) {
        super(16, 0.75f, true);
        this.maxSize = maxSize;
        this.onEviction = onEviction;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        boolean isFull = size() > maxSize;
        if (isFull) {
            onEviction.accept(eldest.getValue());
        }
        return isFull;
    }
}
