package org.gridspace.worker.slot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.PendingTaskRequests;
import org.gridspace.sandbox.runtime.protocol.RequestCategory;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.heap.EmptyObjectFactory;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.travel.TaskLineage;
import org.gridspace.worker.sandbox.TaskRequestHandler;

/** Simulates a sandbox process's end of the pipe to its gateway. Frames pass one at a time, as in a real pipe. */
final class GatewayPort implements TaskRequestChannel, TaskRequestHandler.ReplyChannel {
    private final TaskGateway gateway;
    private final AtomicLong numbers = new AtomicLong();
    private final PendingTaskRequests open = new PendingTaskRequests();
    private final List<byte[]> subtasks = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    GatewayPort(TaskGateway gateway) {
        this.gateway = gateway;
        gateway.begin(this);
    }

    /** Returns the subtasks that were published so far. */
    List<byte[]> subtasks() {
        return subtasks;
    }

    List<String> warnings() {
        return warnings;
    }

    @Override
    public void warn(String warning) {
        warnings.add(warning);
    }

    @Override
    public TaskLineage lineage() {
        return TaskLineage.OF_TASK;
    }

    @Override
    public void failWith(RuntimeException failure) {
        throw failure;
    }

    @Override
    public long jobHigh() {
        return gateway.job().getMostSignificantBits();
    }

    @Override
    public long jobLow() {
        return gateway.job().getLeastSignificantBits();
    }

    @Override
    public int task() {
        return gateway.number();
    }

    @Override
    public boolean isFinished() {
        return open.isFinished();
    }

    @Override
    public long number() {
        return numbers.incrementAndGet();
    }

    @Override
    public boolean tryReserve(long number, RequestCategory category) {
        return open.tryReserve(number, category);
    }

    @Override
    public boolean sendRequest(long number, RequestCategory category, byte[] frame, int length)
            throws InterruptedException {
        if (!open.reserve(number, category)) {
            return false;
        }
        sendOneWay(frame, length);
        return true;
    }

    @Override
    public synchronized void sendOneWay(byte[] frame, int length) {
        try {
            gateway.onRequest(Arrays.copyOf(frame, length));
        } catch (BadFrameException e) {
            throw new AssertionError("a child would be killed for this", e);
        }
    }

    @Override
    public byte[] await(long number) throws InterruptedException {
        return open.await(number);
    }

    @Override
    public void write(long number, byte[] frame, int length) {
        open.deliverReply(number, Arrays.copyOf(frame, length));
    }

    @Override
    public boolean isOpen() {
        return !open.isFinished();
    }

    @Override
    public void kill(String what) {
        open.end();
    }

    @Override
    public synchronized boolean submit(long number, byte[] task) throws InterruptedException {
        if (!open.reserve(number, RequestCategory.REQUEST)) {
            return false;
        }
        subtasks.add(task);
        try {
            gateway.onSubtask(number, task);
            return true;
        } catch (BadFrameException e) {
            throw new AssertionError("a child would be killed for this", e);
        }
    }

    @Override
    public byte[] write(Object object) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        return bytes.toByteArray();
    }

    @Override
    public Object read(byte[] bytes) throws IOException, ClassNotFoundException {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return in.readObject();
        }
    }

    @Override
    public HeapObject make(String type) {
        throw new UnsupportedOperationException("no job's classes here");
    }

    @Override
    public Object[] array(String type, int length) {
        return EmptyObjectFactory.array(Object[].class, length);
    }
}
