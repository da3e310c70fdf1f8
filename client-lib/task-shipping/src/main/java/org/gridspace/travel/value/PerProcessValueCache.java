package org.gridspace.travel.value;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.ReadHooks;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the broadcast and per-process values that the tasks of one process have asked for. A broadcast value is held by
 * a soft reference, because it can be read again; the handles that have returned it keep it alive while a task uses it.
 * Thread-safe.
 */
public final class PerProcessValueCache implements ReadHooks {
    private final Reader reader;
    private final Map<UUID, Entry> entries = new ConcurrentHashMap<>();

    /** The number of entries from which the next new value causes a search for deleted ones. */
    private volatile int nextSweepSize;

    /** Supplies the values that the calling thread's task has asked for. */
    private final Supplier<Set<Entry>> used;

    /** Implemented by the {@code JobSpace} of a running task. */
    public interface Owner {
        /** Returns the values of the process that runs the task. */
        PerProcessValueCache processValues();
    }

    /** Deserializes the inputs of the running task's job. */
    public interface Reader {
        /** Returns the object graph in the named input, by means of {@link GeneratorCopies#readShared}. */
        @Nullable
        Object read(String input, GeneratorCopies generators) throws IOException, ClassNotFoundException;

        /** Records the state of a broadcast value that has just been read, or returns null if tasks may change it. */
        @Nullable
        GraphSnapshot snapshot(@Nullable Object value);

        /** Returns whether the file of an input that has been read is gone, because its job no longer uses it. */
        default boolean isDeleted(String input) {
            return false;
        }

        /** Called when a factory has returned its value. */
        default void onCreated() throws InterruptedException {}
    }

    /** One value of the process. It stays the same object for as long as anything refers to it. */
    final class Entry implements Callable<@Nullable Object> {
        private final UUID id;
        private final String input;
        private final boolean isFactory;
        private volatile GeneratorCopies generators = new GeneratorCopies();
        private volatile @Nullable SoftReference<BroadcastCopy> broadcast; // written under this
        private final Supplier<@Nullable Object> created = new LazyValue<@Nullable Object>(this);

        Entry(ProcessValue handle) {
            this.id = handle.id();
            this.input = handle.input();
            this.isFactory = handle.isFactory();
        }

        @Override
        public @Nullable Object call() throws Exception {
            Object value = ((Callable<?>) Objects.requireNonNull(read())).call();
            reader.onCreated();
            return value;
        }

        UUID id() {
            return id;
        }

        /** Returns null for a per-process value, and for a broadcast value that is not in memory. */
        @Nullable
        BroadcastCopy broadcastCopy() {
            SoftReference<BroadcastCopy> known = broadcast;
            return known == null ? null : known.get();
        }

        /** Returns whether an object may be this value's supplier or a mutable part of it. */
        boolean mayBeReachedThrough(Object object) {
            BroadcastCopy copy = broadcastCopy();
            return isFactory
                    || object instanceof ProcessValue supplier && supplier.id().equals(id)
                    || copy != null && copy.contains(object);
        }

        /** See {@link GeneratorCopies#repeatedDraws}. */
        @Nullable
        String repeatedDraws() {
            return generators.repeatedDraws();
        }

        private synchronized BroadcastCopy loadBroadcast() {
            BroadcastCopy copy = broadcastCopy();
            if (copy == null) {
                forgetDeleted(this);
                Object value = read();
                copy = new BroadcastCopy(value, reader.snapshot(value));
                broadcast = new SoftReference<>(copy);
            }
            return copy;
        }

        private @Nullable Object read() {
            try {
                var found = new GeneratorCopies();
                Object value = reader.read(input, found);
                generators = found;
                used().add(this);
                return value;
            } catch (IOException | ClassNotFoundException e) {
                throw new IllegalStateException(
                        "cannot deserialize a broadcast or per-process value: " + e
                                + ". Check that its classes are on the program's class path, or create the value in the factory of perProcess instead of capturing it",
                        e);
            }
        }
    }

    /**
     * Creates an empty set of values.
     *
     * @param hasConcurrentTasks whether several tasks may run at a time, each on a thread of its own
     */
    public PerProcessValueCache(Reader reader, boolean hasConcurrentTasks) {
        this.reader = reader;
        Set<Entry> ofOnlyTask = ConcurrentHashMap.newKeySet();
        this.used = hasConcurrentTasks ? ThreadLocal.<Set<Entry>>withInitial(HashSet::new)::get : () -> ofOnlyTask;
    }

    /** Returns a supplier that refers to the value strongly from its first use on. */
    Supplier<@Nullable Object> find(ProcessValue handle) {
        Entry fresh = new Entry(handle);
        Entry entry = Objects.requireNonNullElse(entries.putIfAbsent(handle.id(), fresh), fresh);
        used().add(entry);
        if (entry.isFactory) {
            return entry.created;
        }
        var copy = new LazyValue<BroadcastCopy>(entry::loadBroadcast);
        return () -> copy.get().value();
    }

    /**
     * Soft references alone would let the values of a loop fill the heap. Equal values have the same file, which
     * therefore does not tell whether an earlier one is still in use.
     */
    @SuppressWarnings("ReferenceEquality")
    private void forgetDeleted(Entry wanted) {
        if (entries.size() >= nextSweepSize) {
            for (Iterator<Entry> all = entries.values().iterator(); all.hasNext(); ) {
                Entry entry = all.next();
                if (entry != wanted
                        && !entry.isFactory
                        && entry.broadcast != null
                        && (reader.isDeleted(entry.input)
                                || entry.input.equals(wanted.input) && !used().contains(entry))) {
                    all.remove();
                }
            }
            nextSweepSize = entries.size() + entries.size() / 4;
        }
    }

    /** Forgets which values the calling thread's previous task has used. */
    public void beginTask() {
        if (areInUse()) {
            used().clear();
        }
    }

    /** Returns whether the calling thread's task has asked for a value. */
    public boolean areInUse() {
        return !used().isEmpty();
    }

    /** See {@link Reader#snapshot}. */
    @Nullable
    GraphSnapshot snapshot(@Nullable Object value) {
        return reader.snapshot(value);
    }

    Set<Entry> used() {
        return used.get();
    }

    /** Binds a deserialized handle to these values, so that it also works on threads that belong to no task. */
    @Override
    public Object resolve(Object read) {
        if (read instanceof ProcessValue handle) {
            handle.bind(find(handle));
        }
        return read;
    }

    /** Forgets the values whose input has a name that matches. */
    public void removeIf(Predicate<String> input) {
        entries.values().removeIf(entry -> input.test(entry.input));
    }
}
