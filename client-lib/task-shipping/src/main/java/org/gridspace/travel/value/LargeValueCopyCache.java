package org.gridspace.travel.value;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.GraphSnapshot.Change;
import org.gridspace.graph.ReadHooks;
import org.gridspace.task.JobSpace;
import org.jspecify.annotations.Nullable;

/**
 * Caches the deserialized copies of large captured values, for reuse by the tasks that one thread runs in sequence. A
 * task gets the copy of an earlier task only if that copy is unchanged. Thread-safe.
 */
public final class LargeValueCopyCache {
    private static final int MAX_KEPT = 256;

    private final ClassLoader loader;
    private final GraphSnapshot.Scope scope;
    private final Inputs inputs;
    private final ReadHooks hooks;

    /** The copies by {@link StoredPart#copyName}, least recently used first. They give way if memory is short. */
    private final Map<String, Kept> kept = new LinkedHashMap<>();

    private final Map<String, LargeValueCopy> inUse = new HashMap<>();
    private final Map<@Nullable Object, StoredPart> resolved = new IdentityHashMap<>();

    /** Counts the tasks. */
    private long turn;

    /** Finds the files of stored values. */
    public interface Inputs {
        /** The inputs of the running task's job. */
        Inputs OF_RUNNING_TASK = new Inputs() {
            @Override
            public Path path(String name) {
                return JobSpace.current().input(name);
            }
        };

        /** Returns the file with the named input. */
        Path path(String name);
    }

    private static final class Kept extends SoftReference<LargeValueCopy> {
        private final Path file;
        private final long bytes;

        /** The turn of the only task that may use the copy without another comparison. */
        private long verifiedFor = -1;

        Kept(LargeValueCopy copy) {
            super(copy);
            this.file = copy.file();
            this.bytes = copy.bytes();
        }
    }

    /**
     * Creates an empty set of copies.
     *
     * @param hooks applied to the objects of each copy when it is deserialized
     */
    public LargeValueCopyCache(ClassLoader loader, GraphSnapshot.Scope scope, Inputs inputs, ReadHooks hooks) {
        this.loader = loader;
        this.scope = scope;
        this.inputs = inputs;
        this.hooks = hooks;
    }

    /** Starts the next task, whether or not the last one has {@linkplain #endTask ended} normally. */
    public synchronized void beginTask() {
        turn++;
        if (!inUse.isEmpty()) {
            trim();
            inUse.clear();
            resolved.clear();
        }
    }

    /**
     * Returns the object that a part stands for, and fetches its value if necessary.
     *
     * @param generators the running task's generators, to which those of the value are added
     */
    public synchronized @Nullable Object resolve(StoredPart part, GeneratorCopies generators) throws IOException {
        LargeValueCopy copy = inUse.get(part.copyName());
        if (copy == null) {
            copy = unchangedCopy(part.copyName());
            copy = copy == null ? load(part.input()) : copy;
            generators.addAll(copy.generators());
            kept.put(part.copyName(), new Kept(copy));
            inUse.put(part.copyName(), copy);
        }
        Object object = copy.part(part.number());
        resolved.put(object, part);
        return object;
    }

    private @Nullable LargeValueCopy unchangedCopy(String name) {
        Kept known = kept.remove(name);
        LargeValueCopy copy = known == null ? null : known.get();
        if (known == null || copy == null || !copy.isReusable()) {
            return null;
        }
        return known.verifiedFor == turn || copy.compare() == Change.NONE ? copy : null;
    }

    private LargeValueCopy load(String input) throws IOException {
        for (Iterator<Kept> all = kept.values().iterator(); all.hasNext(); ) {
            if (!Files.exists(all.next().file)) { // The worker has deleted a value that the job no longer uses.
                all.remove();
            }
        }
        try {
            return new LargeValueCopy(inputs.path(input), loader, scope, hooks);
        } catch (ClassNotFoundException e) {
            var problem = new InvalidObjectException("a captured value needs a missing class: " + e.getMessage());
            problem.initCause(e);
            throw problem;
        }
    }

    /** Leaves the running task's copies to a resident, so that no other task gets them and nothing compares them. */
    public synchronized void giveAway() {
        kept.keySet().removeAll(inUse.keySet());
        inUse.clear();
        resolved.clear();
    }

    /** Returns whether the running task uses any stored value. */
    public synchronized boolean areInUse() {
        return !inUse.isEmpty();
    }

    /** Returns the running task's copy that an object is a mutable part of, or null if there is none. */
    public synchronized @Nullable LargeValueCopy copyWith(Object object) {
        if (inUse.isEmpty()) {
            return null;
        }
        for (LargeValueCopy copy : inUse.values()) {
            if (copy.contains(object)) {
                return copy;
            }
        }
        return null;
    }

    /** Returns the references through which the running task got the objects of those values that are still unchanged. */
    public synchronized Map<@Nullable Object, StoredPart> unchangedParts() {
        for (LargeValueCopy copy : inUse.values()) {
            copy.compare();
        }
        Map<@Nullable Object, StoredPart> parts = new IdentityHashMap<>();
        for (Map.Entry<@Nullable Object, StoredPart> each : resolved.entrySet()) {
            LargeValueCopy copy = inUse.get(each.getValue().copyName());
            if (copy != null && copy.change().compareTo(Change.INCIDENTAL) <= 0) {
                parts.put(each.getKey(), each.getValue());
            }
        }
        return parts;
    }

    /**
     * Compares the copies that the task has used. Unless other threads could still change them, the next task needs no
     * comparison of its own.
     */
    public synchronized void endTask() {
        if (inUse.isEmpty()) {
            return;
        }
        boolean isAlone = Thread.activeCount() == 1 && ForkJoinPool.commonPool().getPoolSize() == 0;
        for (Map.Entry<String, LargeValueCopy> each : inUse.entrySet()) {
            each.getValue().compare();
            Kept known = kept.get(each.getKey());
            if (!each.getValue().isReusable()) {
                kept.remove(each.getKey());
            } else if (known != null && isAlone) {
                known.verifiedFor = turn + 1;
            }
        }
    }

    /** Limits the copies that the last task has not used to a quarter of the heap. */
    private void trim() {
        long excess = -Runtime.getRuntime().maxMemory() / 4;
        for (Kept each : kept.values()) {
            excess += each.bytes;
        }
        Iterator<Map.Entry<String, Kept>> oldest = kept.entrySet().iterator();
        while ((excess > 0 || kept.size() > MAX_KEPT) && oldest.hasNext()) {
            Map.Entry<String, Kept> next = oldest.next();
            if (!inUse.containsKey(next.getKey())) {
                excess -= next.getValue().bytes;
                oldest.remove();
            }
        }
    }
}
