package org.gridspace.codec;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the unmodifiable and synchronized views of {@link Collections}. The encoding consists of the kind
 * of view and the backing collection. A view of a hash map is therefore independent of insertion order, like the map
 * itself. The backing collection is private to the JDK, so it is captured by serializing the view.
 */
final class CollectionViewCodec {
    private static final List<Function<Object, Object>> VIEWS = new ArrayList<>();

    private CollectionViewCodec() {}

    /** Registers the views. Their order is part of the format and must not change. */
    static void register(CodecRegistry registry) {
        view(registry, List.of(new ArrayList<>()), c -> Collections.unmodifiableCollection((Collection<?>) c));
        view(registry, List.of(new ArrayList<>(), new LinkedList<>()), c -> Collections.unmodifiableList((List<?>) c));
        view(registry, List.of(Set.of()), c -> Collections.unmodifiableSet((Set<?>) c));
        view(registry, List.of(new TreeSet<>()), c -> Collections.unmodifiableSortedSet((SortedSet<?>) c));
        view(registry, List.of(new TreeSet<>()), c -> Collections.unmodifiableNavigableSet((NavigableSet<?>) c));
        view(registry, List.of(Map.of()), c -> Collections.unmodifiableMap((Map<?, ?>) c));
        view(registry, List.of(new TreeMap<>()), c -> Collections.unmodifiableSortedMap((SortedMap<?, ?>) c));
        view(registry, List.of(new TreeMap<>()), c -> Collections.unmodifiableNavigableMap((NavigableMap<?, ?>) c));
        view(registry, List.of(new ArrayList<>()), c -> Collections.synchronizedCollection((Collection<?>) c));
        view(registry, List.of(new ArrayList<>(), new LinkedList<>()), c -> Collections.synchronizedList((List<?>) c));
        view(registry, List.of(Set.of()), c -> Collections.synchronizedSet((Set<?>) c));
        view(registry, List.of(new TreeSet<>()), c -> Collections.synchronizedSortedSet((SortedSet<?>) c));
        view(registry, List.of(new TreeSet<>()), c -> Collections.synchronizedNavigableSet((NavigableSet<?>) c));
        view(registry, List.of(Map.of()), c -> Collections.synchronizedMap((Map<?, ?>) c));
        view(registry, List.of(new TreeMap<>()), c -> Collections.synchronizedSortedMap((SortedMap<?, ?>) c));
        view(registry, List.of(new TreeMap<>()), c -> Collections.synchronizedNavigableMap((NavigableMap<?, ?>) c));
        registry.reading(TypeTag.VIEW, CollectionViewCodec::read);
    }

    private static void view(CodecRegistry registry, List<Object> samples, Function<Object, Object> maker) {
        int kind = VIEWS.size();
        VIEWS.add(maker);
        for (Object sample : samples) {
            registry.writing(maker.apply(sample).getClass(), (out, value) -> {
                out.enter(value);
                out.writeByte(TypeTag.VIEW);
                out.writeByte(kind);
                synchronized (value) { // required for iterating over a synchronized view
                    out.putValue(backing(value), out.target().ofBacking());
                }
                out.leave();
            });
        }
    }

    private static Object read(ValueReader in) throws UnreadableValue {
        in.enter();
        int kind = in.readByteUnsigned();
        Object backing = in.value(in.target().ofBacking());
        in.leave();
        if (kind >= VIEWS.size() || backing == null) {
            throw UnreadableValue.malformed("invalid collection view");
        }
        return VIEWS.get(kind).apply(backing);
    }

    private static Object backing(Object view) {
        try (var capturing = CapturingOutputStream.open()) {
            capturing.writeObject(view);
            Object caught = capturing.caught;
            if (caught == null) {
                throw new UnwritableValueException(
                        "cannot store a collection view, because the collection behind it is not accessible: "
                                + view.getClass().getName() + "; store a copy of it instead");
            }
            return caught.getClass().getName().equals("java.util.CollSer") ? immutableCopy(view, caught) : caught;
        } catch (IOException e) {
            throw new UnwritableValueException(e.toString(), e);
        }
    }

    /** A stream shows only the serialized form of {@code List.of} and its like, whose elements a space could not compare. */
    private static Object immutableCopy(Object view, Object form) {
        if (view instanceof List<?> list) {
            return list.stream().toList();
        } else if (view instanceof Set<?> set) {
            return Set.copyOf(set);
        }
        return view instanceof Map<?, ?> map ? Map.copyOf(map) : form;
    }

    /** Discards its output and captures the second object written, which is the backing collection of the first. */
    private static final class CapturingOutputStream extends ObjectOutputStream {
        private int passed;
        private @Nullable Object caught;

        private CapturingOutputStream() throws IOException {
            super(OutputStream.nullOutputStream());
        }

        static CapturingOutputStream open() throws IOException {
            var capturing = new CapturingOutputStream();
            capturing.enableReplaceObject(true);
            return capturing;
        }

        @Override
        protected @Nullable Object replaceObject(Object passing) {
            passed++;
            if (passed == 1) {
                return passing;
            }
            if (passed == 2) {
                caught = passing;
            }
            return null;
        }
    }
}
