package org.gridspace.code;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Attaches values to objects without keeping the objects alive or calling their methods. Not thread-safe. */
final class WeakIdentityMap<V> {
    private final Map<Object, V> values = new HashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object object, ReferenceQueue<Object> queue) {
            super(object, queue);
            hash = System.identityHashCode(object);
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            Object object = get();
            return this == other || object != null && other instanceof Key key && key.refersTo(object);
        }
    }

    V computeIfAbsent(Object object, Supplier<V> value) {
        for (Object key = collected.poll(); key != null; key = collected.poll()) {
            values.remove(key);
        }
        return values.computeIfAbsent(new Key(object, collected), key -> value.get());
    }
}
