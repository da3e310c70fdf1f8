package org.gridspace.grid;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.task.SharedObject;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.task.heap.Woven;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Grid#share} and {@link Grid#handle}: shared objects that all programs of a space look up by name.
 * Each object is the root of its own heap (a set of shared objects in the space). Thread-safe.
 */
final class NamedSharedObjects {
    private static final String KIND = "share";

    private final RemoteSpace space;
    private final NamedHeapRegistry heaps;

    NamedSharedObjects(RemoteSpace space, NamedHeapRegistry heaps) {
        this.space = space;
        this.heaps = heaps;
    }

    private static <T> T checked(String name, Class<T> type, HeapObject found) {
        if (!type.isInstance(found)) {
            throw new ClassCastException("the shared object " + name + " is a "
                    + found.getClass().getName() + ", not a " + type.getName() + "; use that type, or another name");
        }
        return type.cast(found);
    }

    /** Returns the object with the given name, for woven programs. */
    <T extends SharedObject> T share(String name, Class<T> type, Supplier<? extends T> first) {
        if (!Woven.class.isAssignableFrom(type)) {
            T made = first.get(); // throws with advice on how to start the program
            throw new IllegalStateException(
                    made.getClass().getName()
                            + " is not woven (prepared for sharing between processes); start the program with `gridspace run` or with -javaagent:gridspace-client.jar");
        }
        return checked(
                name,
                type,
                heaps.root(
                                KIND,
                                name,
                                () -> HeapCalls.named(space, CallerFinder.callerClass(), type, heaps::ownerKey),
                                first)
                        .object());
    }

    /** Returns a handle to the object with the given name, for programs that are not woven. */
    <T> GridHandle<T> handle(String name, Class<T> type, Supplier<? extends T> first) {
        Supplier<HeapCalls> calls = () -> HeapCalls.plain(space, CallerFinder.callerClass(), type, heaps::ownerKey);
        if (HeapObject.class.isAssignableFrom(type)) {
            NamedHeapRegistry.Root root = heaps.root(KIND, name, calls, () -> (HeapObject) SharedHeap.makePlain(first));
            return root.handle(
                    type, () -> new ObjectHandle<>(root.heap(), root.object(), checked(name, type, root.object())));
        }
        NamedHeapRegistry.Root root = heaps.root(KIND, name, calls, () -> {
            var cell = new Cell();
            cell.value(first.get());
            return cell;
        });
        return root.handle(type, () -> new ValueHandle<>(checked(name, Cell.class, root.object()), type));
    }

    /** See {@link Grid#removeShared}. */
    void remove(String name) {
        heaps.remove(KIND, name, () -> HeapCalls.named(space, CallerFinder.callerClass()));
    }

    private record ObjectHandle<T>(SharedHeap heap, HeapObject root, T object) implements GridHandle<T> {
        @Override
        public <R extends @Nullable Object> R read(Function<? super T, ? extends R> function) {
            return heap.<R>within(root, false, () -> function.apply(object));
        }

        @Override
        public void update(Consumer<? super T> function) {
            heap.<@Nullable Object>within(root, true, () -> {
                function.accept(object);
                return null;
            });
        }
    }

    private record ValueHandle<T>(Cell cell, Class<T> type) implements GridHandle<T> {
        @Override
        public <R extends @Nullable Object> R read(Function<? super T, ? extends R> function) {
            cell.enter();
            try {
                return function.apply(type.cast(cell.value()));
            } finally {
                cell.exit();
            }
        }

        @Override
        public void update(Consumer<? super T> function) {
            cell.enter();
            try {
                T value = type.cast(cell.value());
                try {
                    function.accept(value);
                } finally {
                    cell.value(value);
                }
            } finally {
                cell.exit();
            }
        }
    }
}
