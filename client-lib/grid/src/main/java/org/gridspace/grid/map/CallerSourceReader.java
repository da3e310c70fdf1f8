package org.gridspace.grid.map;

import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.travel.batch.PackedValues;
import org.jspecify.annotations.Nullable;

/**
 * Reads a mapping's source on the mapping's own thread. Either the mapping pulls single elements, or the source
 * {@linkplain #push pushes} them. Pulling from {@code flatMap} makes the JDK buffer a whole inner stream, but pushing
 * cannot pause to let the program read a result.
 */
public final class CallerSourceReader implements SourceReader {
    private final Stream<?> stream;
    private final Spliterator<?> source;
    private final ElementBuffer buffer;
    private long total;
    private long read;
    private boolean isPushing;
    private boolean hasEnded;
    private @Nullable Throwable failure;

    /** @param source the spliterator of the stream */
    public CallerSourceReader(Stream<?> stream, Spliterator<?> source, ElementBuffer buffer) {
        this.stream = stream;
        this.source = source;
        this.buffer = buffer;
        this.total = source.getExactSizeIfKnown();
    }

    /**
     * Reads the whole source.
     *
     * @param advance runs the mapping until it waits for more elements or has ended
     */
    public void push(Runnable advance) {
        isPushing = true;
        advance.run();
        try {
            source.forEachRemaining(element -> {
                throwIfFailed();
                add(element);
                if (!buffer.wantsMore()) {
                    recordFailureOf(advance);
                    throwIfFailed();
                }
            });
        } finally {
            throwIfFailed(); // the source may have caught or wrapped the mapping's exception
        }
        end();
        advance.run();
    }

    private void throwIfFailed() {
        if (failure != null) {
            throw SourceReader.unchecked(failure);
        }
    }

    private void recordFailureOf(Runnable action) {
        try {
            action.run();
        } catch (Throwable e) { // thrown later, in the order of the elements
            failure = e;
        }
    }

    private void add(@Nullable Object element) {
        buffer.add(element);
        read++;
    }

    private void end() {
        hasEnded = true;
        total = read;
    }

    @Override
    public ElementBuffer.@Nullable Elements poll(ElementBuffer.Demand demand) {
        buffer.demand(demand);
        if (!isPushing) {
            recordFailureOf(this::pull);
        }
        return isWaiting() ? null : buffer.take();
    }

    private void pull() {
        Consumer<@Nullable Object> add = this::add;
        while (isWaiting()) {
            if (!source.tryAdvance(add)) {
                end();
            }
        }
    }

    @Override
    public void unread(PackedValues values) {
        buffer.unread(values);
    }

    @Override
    public boolean isWaiting() {
        return !hasEnded && failure == null && buffer.wantsMore();
    }

    @Override
    public long total() {
        return total;
    }

    @Override
    public @Nullable Throwable failure() {
        return failure;
    }

    @Override
    public void close() {
        stream.close();
    }
}
