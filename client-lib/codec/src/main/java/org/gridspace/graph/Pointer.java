package org.gridspace.graph;

import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of a weak or soft reference. The garbage collector manages the fields of these objects, so they
 * must be created with their constructors.
 */
final class Pointer extends StandIn {
    private final boolean isWeak;
    private final @Nullable Object target;

    Pointer(Object reference) {
        isWeak = reference instanceof WeakReference;
        target = ((Reference<?>) reference).get();
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) {
        // a reference only holds its target
    }

    @Override
    Object original() {
        return isWeak ? new WeakReference<@Nullable Object>(target) : new SoftReference<@Nullable Object>(target);
    }

    /** Stand-in for a {@link WeakHashMap}. */
    static final class WeakMap extends StandIn {
        private final Map<@Nullable Object, @Nullable Object> content;

        WeakMap(WeakHashMap<?, ?> map) {
            content = new HashMap<>(map);
        }

        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            requireAccepted(allowed, WeakHashMap.class);
        }

        @Override
        Object original() {
            return new WeakHashMap<>(content);
        }
    }
}
