package org.gridspace.travel.value;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.gridspace.graph.ReadHooks;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the broadcast and per-process values that the tasks of one process have asked for. A broadcast value is held by
 * a soft reference, because it can be read again; the handles that have returned it keep it alive while a task uses it.
 * Thread-safe.
 */
public final class PerProcessValueCache implements ReadHooks {
    /** Stands for a broadcast value that is null. */
    private static final Object NULL = new Object();

    private final Reader reader;
    private final Map<UUID, Entry> entries = new ConcurrentHashMap<>();

    /** The number of entries from which the next new value causes a search for deleted ones. */
    private volatile int nextSweepSize;

    /** The values that tasks have asked for since the last call of {@link #reportDraws}. */
    private final Set<Entry> used = ConcurrentHashMap.newKeySet();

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

        /** Returns whether the file of an input that has been read is gone, because its job no longer uses it. */
        default boolean isDeleted(String input) {
            return false;
        }

        /** Called when a factory has returned its value. */
        default void onCreated() throws InterruptedException {}
    }

    /** One value of the process. It stays the same object for as long as anything refers to it. */
    private final class Entry implements Callable<@Nullable Object> {
        private final String input;
        private final boolean isFactory;
        private volatile GeneratorCopies generators = new GeneratorCopies();
        private volatile @Nullable SoftReference<Object> broadcast; // written under this
        private final Supplier<@Nullable Object> created = new LazyValue<@Nullable Object>(this);

        Entry(ProcessValue handle) {
            this.input = handle.input();
            this.isFactory = handle.isFactory();
        }

        @Override
        public @Nullable Object call() throws Exception {
            if (!isFactory) {
                return broadcastValue();
            }
            Object value = ((Callable<?>) Objects.requireNonNull(read())).call();
            reader.onCreated();
            return value;
        }

        @SuppressWarnings("ReferenceEquality")
        private synchronized @Nullable Object broadcastValue() {
            Object value = broadcast == null ? null : broadcast.get();
            if (value == null) {
                forgetDeleted(this);
                Object read = read();
                value = read == null ? NULL : read;
                broadcast = new SoftReference<>(value);
            }
            return value == NULL ? null : value;
        }

        private @Nullable Object read() {
            try {
                var found = new GeneratorCopies();
                Object value = reader.read(input, found);
                generators = found;
                used.add(this);
                return value;
            } catch (IOException | ClassNotFoundException e) {
                throw new IllegalStateException(
                        "cannot deserialize a broadcast or per-process value: " + e
                                + ". Check that its classes are on the program's class path, or create the value in the factory of perProcess instead of capturing it",
                        e);
            }
        }
    }

    /** Creates an empty set of values. */
    public PerProcessValueCache(Reader reader) {
        this.reader = reader;
    }

    /** Returns a supplier that refers to the value strongly from its first use on. */
    Supplier<@Nullable Object> find(ProcessValue handle) {
        Entry fresh = new Entry(handle);
        Entry entry = Objects.requireNonNullElse(entries.putIfAbsent(handle.id(), fresh), fresh);
        used.add(entry);
        return entry.isFactory ? entry.created : new LazyValue<@Nullable Object>(entry);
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
                                || entry.input.equals(wanted.input) && !used.contains(entry))) {
                    all.remove();
                }
            }
            nextSweepSize = entries.size() + entries.size() / 4;
        }
    }

    /** Returns whether {@link #reportDraws} has anything to check. */
    public boolean areInUse() {
        return !used.isEmpty();
    }

    /** Passes on a warning if a task has drawn from a random number generator in a value that it has just used. */
    public void reportDraws(Consumer<String> warnings) {
        for (Entry entry : used) {
            used.remove(entry);
            entry.generators.reportDraws(warnings);
        }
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
