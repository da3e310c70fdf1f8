package org.gridspace.grid.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.code.ValueDigest;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/** The keys of consecutive elements of a mapping. Each covers the function too. Treated as immutable. */
public final class SliceKeys {
    private static final int POSITION = 8;
    private static final int STREAMS = 9;

    private final PackedValues elements;

    /** If the elements are numbers, which need no keys of their own, there is only one; else there is one for each element. */
    private final List<TaskKey> functions;

    private final List<TaskKey> own;
    private final Digest streams;
    private final List<Object> generators;

    private SliceKeys(
            PackedValues elements,
            List<TaskKey> functions,
            List<TaskKey> own,
            Digest streams,
            List<Object> generators) {
        this.elements = elements;
        this.functions = functions;
        this.own = own;
        this.streams = streams;
        this.generators = generators;
    }

    /**
     * Digests elements. An element's classes may use static fields, so the function is digested once for each set of classes.
     *
     * @param root holds the function, and whatever else determines the results
     */
    public static SliceKeys of(PackedValues elements, Object root, TaskFuture<?> future, JobKeys.Pass pass) {
        Object function = TaskFuture.functionOf(Objects.requireNonNull(future.body()));
        List<Object> generators = new ArrayList<>(0);
        Function<@Nullable ValueDigest, TaskKey> ofFunction = element -> {
            JobKeys.Described described = pass.ofTask(root, function, future, element);
            if (described.usesTaskNumber()) {
                throw new NotCacheableException("calls taskNumber(), which in a mapping depends on timing");
            }
            generators.addAll(described.values().generators());
            return described.key();
        };
        if (!elements.hasObjects()) {
            return new SliceKeys(elements, List.of(ofFunction.apply(null)), List.of(), Digest.NONE, generators);
        }
        Map<Object, TaskKey> byShape = new HashMap<>();
        List<TaskKey> functions = new ArrayList<>(elements.size());
        List<TaskKey> own = new ArrayList<>(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            Object value = elements.get(i);
            Digest number = ofNumber(value);
            JobKeys.Described element = number == null ? pass.ofElement(value) : null;
            ValueDigest shape = element == null ? ValueDigest.plain(Digest.NONE) : element.values();
            TaskKey shared = shape.stateHolders().isEmpty()
                    ? byShape.computeIfAbsent(shape.shape(), unused -> ofFunction.apply(shape))
                    : ofFunction.apply(shape);
            generators.addAll(shape.generators());
            functions.add(shared);
            own.add(element == null ? new TaskKey(Objects.requireNonNull(number), List.of()) : element.key());
        }
        return new SliceKeys(elements, functions, own, Digest.NONE, generators);
    }

    private static @Nullable Digest ofNumber(@Nullable Object value) {
        if (value instanceof Long number) {
            return Digest.ofNumber(number, 1);
        } else if (value instanceof Integer number) {
            return Digest.ofNumber(number, 2);
        }
        return value instanceof Double number ? Digest.ofNumber(Double.doubleToRawLongBits(number), 3) : null;
    }

    public List<Object> generators() {
        return generators;
    }

    /** Returns keys that also cover the streams of the generators, and so hold only for this batch. */
    public SliceKeys with(Digest ofStreams) {
        return new SliceKeys(elements, functions, own, ofStreams.then(Digest.ofNumber(0, STREAMS)), generators);
    }

    public boolean havePaths() {
        return Stream.concat(functions.stream(), own.stream())
                .anyMatch(key -> !key.paths().isEmpty());
    }

    public Digest at(int position) {
        return at(position, UnaryOperator.identity());
    }

    /** @param settler see {@link JobKeys#settler} */
    public Digest at(int position, UnaryOperator<TaskKey> settler) {
        Digest element = own.isEmpty()
                ? Objects.requireNonNull(ofNumber(elements.get(position)))
                : settler.apply(own.get(position)).digest();
        return settler.apply(functions.get(own.isEmpty() ? 0 : position))
                .digest()
                .and(element)
                .and(streams);
    }

    /** Returns the key of an element as the first of a batch that starts at the given index of the source. */
    public static Digest placed(Digest key, long index) {
        return key.then(Digest.ofNumber(index, POSITION));
    }

    /** Returns the digest of consecutive elements. */
    public Digest chain(int from, int count, UnaryOperator<TaskKey> settler) {
        Digest chain = Digest.NONE;
        for (int i = from; i < from + count; i++) {
            chain = chain.then(at(i, settler));
        }
        return chain;
    }
}
