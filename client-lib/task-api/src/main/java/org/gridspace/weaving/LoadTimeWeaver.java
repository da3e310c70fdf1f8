package org.gridspace.weaving;

import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites (weaves) a program's classes as they are loaded, so that shared objects work across processes and lambdas
 * are serializable. Each warning or error is logged once. Thread-safe.
 */
final class LoadTimeWeaver {
    private static final System.Logger LOG = System.getLogger(LoadTimeWeaver.class.getName());

    private final Map<ClassLoader, SharedMemoryWeaver> weavers = new WeakHashMap<>(); // guarded by itself
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /**
     * Returns the woven class file, or null if it is unchanged.
     *
     * @param loaded the class if it is already loaded, in which case no methods can be added to it
     */
    byte @Nullable [] weave(ClassLoader loader, byte[] classFile, @Nullable Class<?> loaded) {
        byte[] shared = isUnwoven(loaded) ? classFile : weaveShared(loader, classFile);
        byte[] woven = LambdaWeaver.weave(shared);
        return woven == null && shared != classFile ? shared : woven;
    }

    private byte[] weaveShared(ClassLoader loader, byte[] classFile) {
        SharedMemoryWeaver.Result result = weaver(loader).weave(classFile);
        logOnce(Level.WARNING, result.warnings());
        logOnce(Level.ERROR, result.refusals());
        return result.classFile();
    }

    private void logOnce(Level level, Iterable<String> messages) {
        for (String each : messages) {
            if (logged.add(each)) {
                LOG.log(level, each);
            }
        }
    }

    private SharedMemoryWeaver weaver(ClassLoader loader) {
        synchronized (weavers) {
            return weavers.computeIfAbsent(loader, LoadTimeWeaver::weaverOf);
        }
    }

    private static SharedMemoryWeaver weaverOf(ClassLoader loader) {
        var found = new WeakReference<>(loader); // a strong reference would keep the loader alive forever
        return new SharedMemoryWeaver(name -> {
            ClassLoader liveLoader = found.get();
            return liveLoader == null ? null : ClassLookup.of(liveLoader).classFile(name);
        });
    }

    /** Returns whether the class is a shared class that was loaded, unwoven, before the agent started. */
    private static boolean isUnwoven(@Nullable Class<?> loaded) {
        return loaded != null && isShared(loaded) && !isWoven(loaded);
    }

    private static boolean isShared(Class<?> loaded) {
        Class<?> each = loaded;
        while (each != null && !each.getName().equals(ClassHierarchy.SHARED_OBJECT.replace('/', '.'))) {
            each = each.getSuperclass();
        }
        return each != null;
    }

    private static boolean isWoven(Class<?> loaded) {
        return Arrays.stream(loaded.getInterfaces())
                .anyMatch(face -> face.getName().equals(SharedClassWeaver.WOVEN.replace('/', '.')));
    }
}
