package org.gridspace.local.inprocess;

import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.TestLender;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.value.ResidentCopies;
import org.gridspace.worker.InProcessWorker;
import org.jspecify.annotations.Nullable;

/** One worker of an in-process grid: the grid's own, or a lender that a test controls. Thread-safe. */
final class ThreadWorker implements TestLender {
    private final Map<UUID, ResidentCopies> residents = new ConcurrentHashMap<>();
    private final InProcessWorker worker;
    private volatile UnaryOperator<@Nullable Object> lie = result -> result;

    ThreadWorker(String owner, RemoteSpace space, int slots, InProcessTaskPool threads) {
        worker = InProcessWorker.start(
                owner, space, slots, (task, giveBack) -> threads.runnerFor(this, task, giveBack), residents::remove);
    }

    @Override
    @SuppressWarnings("unchecked") // the wrapper of a Class<T> is a Class<T>
    public <T> void lie(Class<T> type, UnaryOperator<T> wrong) {
        var boxed = (Class<T>) MethodType.methodType(type).wrap().returnType();
        lie = result -> boxed.isInstance(result) ? wrong.apply(boxed.cast(result)) : result;
    }

    @Override
    public void vanish() {
        worker.suspend(true);
    }

    @Override
    public void reappear() {
        worker.suspend(false);
    }

    /** Returns the value that this worker reports for a result. */
    @Nullable
    Object report(@Nullable Object result) {
        return lie.apply(result);
    }

    /** Returns a batch whose elements have the results that this worker reports. */
    @SuppressWarnings("NullAway") // the function may return null
    MapBatch reporting(MapBatch batch) {
        return batch.andThen(this::report);
    }

    ResidentCopies residents(UUID job, Supplier<ResidentCopies> first) {
        return residents.computeIfAbsent(job, _ -> first.get());
    }

    MemberInfo info() {
        return worker.info();
    }

    void close() {
        worker.close();
        residents.clear();
    }
}
