package org.gridspace.travel.value;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.TaskRandomSeeder;
import org.jspecify.annotations.Nullable;

/**
 * Collects the random number generators of a task or a stored value while it is deserialized. It reseeds those that
 * tasks share, and detects draws from those that cannot be reseeded. An iterator or a reader counts as such a
 * generator, and so does a checksum or another tool that the task advances. Confined to one thread until it has been set up.
 */
public final class GeneratorCopies implements ReadHooks {
    private static final String REMEDY = ", and all copies yield the same numbers. Create the generator inside the"
            + " task, with its own seed for each element or task (docs/guides/map.md#draw-random-numbers). If the"
            + " numbers may repeat, set the job option allowLocalChanges()";

    private static final String ITERATOR_REMEDY =
            ", so each of them would start from the same state. Create the object in the task, use map, or put"
                    + " its elements into a GridQueue. If results may repeat, set the job option allowLocalChanges()";

    private final List<Object> copies = new ArrayList<>(0);
    private final List<Watched> watched = new ArrayList<>(0);

    /** The state of a generator before any task has drawn from it. */
    private static final class Watched implements GraphSnapshot.Scope {
        private final String failure;
        private final Set<Object> reseeded;
        private final GraphSnapshot snapshot;
        private boolean wrapsReseeded;

        Watched(Object generator, String where, Set<Object> reseeded) {
            Class<?> type = generator.getClass();
            this.failure = TaskRandomSeeder.isGenerator(type)
                    ? "Random samples repeat: tasks draw from copies of one " + type.getName() + where + REMEDY
                    : MutationDetector.CHANGES + "a " + type.getName() + " of which other tasks have copies"
                            + ITERATOR_REMEDY;
            this.reseeded = reseeded;
            this.snapshot = GraphSnapshot.of(generator, this);
        }

        @Override
        public boolean includes(Object object) {
            wrapsReseeded |= reseeded.contains(object);
            return true;
        }

        @Override
        public boolean isLibrary(Class<?> type) {
            return true; // so that creating the actual generator on first use does not count as a draw
        }

        boolean hasRepeated() {
            GraphSnapshot.Change change = snapshot.change();
            return !wrapsReseeded && change != GraphSnapshot.Change.NONE && change != GraphSnapshot.Change.INITIALIZED;
        }
    }

    @Override
    public Object resolve(Object read) {
        if (TaskRandomSeeder.isSequence(read.getClass())) {
            copies.add(read);
        }
        return read;
    }

    /** Returns hooks that collect the generators among the objects that other hooks return. */
    ReadHooks after(ReadHooks first) {
        return new ReadHooks() {
            @Override
            public @Nullable Object resolve(Object object) throws IOException {
                Object read = first.resolve(object);
                return read == null ? null : GeneratorCopies.this.resolve(read);
            }
        };
    }

    void addAll(GeneratorCopies other) {
        copies.addAll(other.copies);
    }

    /**
     * Moves the generators of a task to their streams.
     *
     * @param body the task's {@linkplain org.gridspace.travel.TaskEnvelope#body body}
     * @param number the task's number, which is the stream of all generators if the body assigns none. That is the case
     *     for a subtask
     */
    public void reseed(@Nullable Object[] body, int number) throws IOException {
        if (copies.isEmpty() && !(body[body.length - 1] instanceof GeneratorStreams)) {
            return;
        }
        Map<@Nullable Object, Long> streams = new IdentityHashMap<>();
        long usual = number;
        if (body[body.length - 1] instanceof GeneratorStreams assigned) {
            usual = 0;
            for (int i = 0; i < assigned.streams.length; i++) {
                streams.put(assigned.generators[i], assigned.streams[i]);
            }
        }
        Set<Object> reseeded = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Object copy : copies) {
            if (TaskRandomSeeder.mayReseed(copy.getClass())
                    && !reseeded.contains(copy)
                    && TaskRandomSeeder.reseed((RandomGenerator) copy, streams.getOrDefault(copy, usual))) {
                reseeded.add(copy);
            }
        }
        for (Object copy : streams.keySet()) {
            if (copy != null && !reseeded.contains(copy)) {
                watched.add(new Watched(copy, ", which Gridspace cannot reseed", reseeded));
            }
        }
    }

    /** Reads a value of which each process has the same copy, and watches all its generators. */
    public @Nullable Object readShared(InputStream in, ClassLoader loader, ReadHooks hooks)
            throws IOException, ClassNotFoundException {
        Object value = ObjectGraph.read(in, loader, after(hooks));
        for (Object copy : copies) {
            watched.add(new Watched(copy, " in a broadcast value or a per-process factory", Collections.emptySet()));
        }
        return value;
    }

    /** Returns whether {@link #repeatedDraws} has anything to check. */
    public boolean isWatching() {
        return !watched.isEmpty();
    }

    /** Returns why a task must fail if it has drawn from a shared generator that was not reseeded, or else null. */
    @Nullable
    String repeatedDraws() {
        for (Watched each : watched) {
            if (each.hasRepeated()) {
                return each.failure;
            }
        }
        return null;
    }
}
