package org.gridspace.task.sync;

import java.util.Iterator;
import java.util.Objects;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A late-binding spliterator for collections that may be modified concurrently. It creates its iterator when the first
 * element is requested and does not report a size. Not thread-safe.
 */
final class LateBindingSpliterator<E> extends Spliterators.AbstractSpliterator<E> {
    private final Supplier<Iterator<E>> source;
    private @Nullable Iterator<E> elements;

    /** @param characteristics characteristics in addition to {@code NONNULL} and {@code CONCURRENT} */
    LateBindingSpliterator(int characteristics, Supplier<Iterator<E>> source) {
        super(Long.MAX_VALUE, characteristics | NONNULL | CONCURRENT);
        this.source = source;
    }

    @Override
    public boolean tryAdvance(Consumer<? super E> action) {
        Objects.requireNonNull(action);
        Iterator<E> iterator = elements;
        if (iterator == null) {
            iterator = source.get();
            elements = iterator;
        }
        if (!iterator.hasNext()) {
            return false;
        }
        action.accept(iterator.next());
        return true;
    }
}
