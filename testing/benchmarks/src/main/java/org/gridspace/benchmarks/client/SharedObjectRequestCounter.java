package org.gridspace.benchmarks.client;

import java.util.concurrent.atomic.LongAdder;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.jspecify.annotations.Nullable;

/** Counts the requests that a client sends to the space for shared objects. Thread-safe. */
final class SharedObjectRequestCounter implements HeapPort {
    private final HeapPort port;
    private final LongAdder requests = new LongAdder();

    SharedObjectRequestCounter(HeapPort port) {
        this.port = port;
    }

    long requests() {
        return requests.sum();
    }

    @Override
    public HeapNews step(HeapStep step) {
        requests.increment();
        return port.step(step);
    }

    @Override
    public HeapStretch read(HeapReading reading) {
        requests.increment();
        return port.read(reading);
    }

    @Override
    public byte[] write(Object value) {
        return port.write(value);
    }

    @Override
    public byte[] seal(HeapId heap, byte[] serialized, Object value) {
        return port.seal(heap, serialized, value);
    }

    @Override
    public @Nullable Object read(byte[] bytes) {
        return port.read(bytes);
    }

    @Override
    public void shares(Class<?> type) {
        port.shares(type);
    }

    @Override
    public HeapObject make(String type) {
        return port.make(type);
    }

    @Override
    public @Nullable Object[] array(String type, int length) {
        return port.array(type, length);
    }

    @Override
    public RuntimeException lost(HeapFailure failure) {
        return port.lost(failure);
    }

    @Override
    public Object session() {
        return port.session();
    }
}
