package org.gridspace.graph;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the classes whose instances this process has read without running their deserialization methods (hooks). Such
 * an instance holds untrusted data, so its hooks must also be skipped when it is later copied or passed on. Such an
 * instance can also arrive from a trusted writer, so this class also serves as the callback for reading trusted graphs.
 * Thread-safe.
 */
public final class SkippedHooks implements ReadHooks {
    private final Predicate<Class<?>> allowsHooks;
    private final Set<Class<?>> classes = ConcurrentHashMap.newKeySet();

    /** @param allowsHooks tests whether the hooks that a class declares may run on untrusted data */
    public SkippedHooks(Predicate<Class<?>> allowsHooks) {
        this.allowsHooks = allowsHooks;
    }

    /** Records a class if it declares or inherits a hook that is not allowed. */
    @Override
    public void onUntrustedClass(Class<?> type) {
        if (new HookSkipper(allowsHooks).forbiddenOwner(type) != null) {
            classes.add(type);
        }
    }

    public boolean isEmpty() {
        return classes.isEmpty();
    }

    boolean contains(Class<?> type) {
        return classes.contains(type);
    }

    /**
     * Writes a graph for a reader that trusts this process, in which the instances of the recorded classes are copied
     * field by field.
     *
     * @return null if the value contains no such instance, and can therefore be serialized in any way
     */
    public byte @Nullable [] writeIfAffected(@Nullable Object value, WriteHooks writeHooks) throws IOException {
        if (isEmpty()) {
            return null;
        }
        var skipper = new HookSkipper(allowsHooks, this, true);
        var bytes = new ByteArrayOutputStream();
        ObjectGraph.write(value, bytes, writeHooks, skipper);
        return skipper.hasSkipped() ? bytes.toByteArray() : null;
    }
}
