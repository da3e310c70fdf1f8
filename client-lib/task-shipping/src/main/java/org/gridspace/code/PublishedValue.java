package org.gridspace.code;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.common.Unreachable;
import org.gridspace.travel.value.ProcessValue;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Supplier} that the program receives for a value that is sent to workers once (a broadcast value) or
 * created once in each process (a per-process value). It is serialized as a {@link ProcessValue}. A task that captures
 * the supplier is analyzed as if it had captured the value itself. Thread-safe.
 *
 * @param <T> the type of the value
 */
final class PublishedValue<T extends @Nullable Object> implements Supplier<T>, Serializable {
    private static final long serialVersionUID = 1L;

    private final transient Supplier<T> local;
    private final transient ProcessValue handle;
    private final transient @Nullable UUID job;
    private final transient TaskClasses classes;
    private final transient Set<String> libraryClasses;
    private final transient List<Object> stateHolders;
    private transient volatile @Nullable Consumer<BlobStore> retention;
    private transient volatile @Nullable ValueDigest digest;

    /**
     * Creates the supplier of a value that has been stored.
     *
     * @param local supplies the value in this process
     * @param written the hooks with which the value was serialized
     */
    PublishedValue(Supplier<T> local, ProcessValue handle, @Nullable UUID job, TaskWriteHooks written) {
        this.local = local;
        this.handle = handle;
        this.job = job;
        this.classes = written.classes();
        this.libraryClasses = written.libraryClasses();
        this.stateHolders = written.stateHolders().stream()
                .filter(SelfResolvingObjects::includes)
                .toList();
    }

    /** Returns the digest of the value as it was stored, or null if it has none. */
    @Nullable
    ValueDigest digest() {
        return digest;
    }

    void setDigest(ValueDigest stored) {
        digest = stored;
    }

    @Override
    public T get() {
        return local.get();
    }

    ProcessValue handle() {
        return handle;
    }

    /** Sets the action behind {@link #retainFor}, for a value that may be deleted before its job ends. */
    void setRetention(Consumer<BlobStore> action) {
        retention = action;
    }

    /** Lets each task that holds this factory keep the values in it. The factory itself stays until its job ends. */
    void retainInTasks(List<PublishedValue<?>> held) {
        if (!held.isEmpty()) {
            setRetention(user -> held.forEach(value -> value.retainFor(user)));
            register(() -> {});
        }
    }

    /** Lets the copies of the handle in this process keep this supplier alive, and runs an action when all are gone. */
    void register(Runnable onDropped) {
        ProcessValue own = handle; // the action must not refer to this object
        own.setOriginal(this);
        Unreachable.then(this, () -> {
            own.setOriginal(null);
            onDropped.run();
        });
    }

    /** Keeps the stored value for as long as a task, or another stored value, that refers to it. */
    void retainFor(BlobStore user) {
        Consumer<BlobStore> action = retention;
        if (action != null) {
            action.accept(user);
        }
    }

    @Nullable
    UUID job() {
        return job;
    }

    TaskClasses classes() {
        return classes;
    }

    Set<String> libraryClasses() {
        return libraryClasses;
    }

    /** Returns the objects in the value that are sent by name, so that each task must carry their state. */
    List<Object> stateHolders() {
        return stateHolders;
    }

    private Object writeReplace() {
        return handle;
    }
}
