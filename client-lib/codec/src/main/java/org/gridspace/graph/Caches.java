package org.gridspace.graph;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates serializable replacements ({@link StandIn}) for Guava and Caffeine caches, whose own serialized form omits
 * their entries. Stateless.
 */
final class Caches {
    private static final String[] KNOWN = {"com.google.common.cache.Cache", "com.github.benmanes.caffeine.cache.Cache"};

    private Caches() {}

    static boolean isCache(Class<?> type) {
        return face(type) != null;
    }

    private static @Nullable String face(Class<?> type) {
        for (String known : KNOWN) {
            if (UnsendableTypes.isA(type, known)) {
                return known;
            }
        }
        return null;
    }

    /**
     * Returns a stand-in that restores a cache with the same configuration and entries, or the cache itself if that is
     * not possible.
     */
    static Object standIn(Object cache) {
        MethodHandle replacing = ClassLayout.of(cache.getClass()).replacing();
        try {
            Object described = replacing == null ? cache : HierarchyLevel.replaced(replacing, cache);
            if (described == null || described == cache) {
                return cache;
            }
            Class<?> face = Class.forName(
                    face(cache.getClass()), false, cache.getClass().getClassLoader());
            return new Filled(
                    described, new HashMap<>((Map<?, ?>) face.getMethod("asMap").invoke(cache)), face);
        } catch (IOException | ReflectiveOperationException e) {
            return cache;
        }
    }

    private static final class Filled extends StandIn {
        private final Object cache;
        private final Map<?, ?> content;
        private final Class<?> face;

        Filled(Object cache, Map<?, ?> content, Class<?> face) {
            this.cache = cache;
            this.content = content;
            this.face = face;
        }

        @Override
        void checkUntrusted(AllowedClasses allowed) throws IOException {
            requireAccepted(allowed, face);
            requireAccepted(allowed, cache.getClass());
        }

        @Override
        Object original() throws IOException {
            try {
                face.getMethod("putAll", Map.class).invoke(cache, content);
                return cache;
            } catch (ReflectiveOperationException e) {
                throw new IOException("cannot restore the entries of a cache", e);
            }
        }
    }
}
