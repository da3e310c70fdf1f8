package org.gridspace.local.memorymodel.interpreter;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.local.memorymodel.program.Kind;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.Start;
import org.gridspace.task.Shared;
import org.gridspace.task.heap.SharedHeap;

/** Runs a program on plain threads, with the JDK's synchronizers and classes that are not woven. Thread-safe. */
public final class ThreadSite implements Site {
    private final Map<List<Object>, Object> byName;
    private volatile Progress checkpoint;

    private ThreadSite(Map<List<Object>, Object> byName) {
        this.byName = byName;
    }

    /** Starts a program, and returns its result. */
    public static CompletableFuture<Map<String, Long>> run(Program program) {
        World world = SharedHeap.makePlain(() -> World.create(program, new JdkObjects(), false));
        return new ThreadSite(new ConcurrentHashMap<>()).start(world, 0);
    }

    private CompletableFuture<Map<String, Long>> start(World world, int thread) {
        return PlainThreads.start(
                thread,
                () -> SharedHeap.makePlain(() -> {
                    try {
                        return Interpreter.run(world, this, thread);
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                }));
    }

    @Override
    public Callable<Map<String, Long>> fork(World world, int thread) {
        boolean isTask = world.program().threads().get(thread).start() == Start.TASK;
        return (isTask ? new ThreadSite(byName) : this).start(world, thread)::get;
    }

    @Override
    public Lock lock(String name) {
        return find(Lock.class, name, ReentrantLock::new);
    }

    @Override
    public Condition condition(String lock) {
        return find(Condition.class, lock, lock(lock)::newCondition);
    }

    @Override
    public void writeEntry(String name, int number, boolean inTransaction) {
        entries(name, number).release();
    }

    @Override
    public void awaitEntry(String name, int number, Kind kind) throws InterruptedException {
        entries(name, number).acquire();
    }

    private Semaphore entries(String name, int number) {
        return find(Semaphore.class, name + " " + number, () -> new Semaphore(0));
    }

    @Override
    public Shared<Integer> shared(String name) {
        return find(SharedNumber.class, name, SharedNumber::new);
    }

    @Override
    public void checkpoint(Progress progress) {
        checkpoint = progress;
    }

    @Override
    public Optional<Progress> restore() {
        return Optional.ofNullable(checkpoint);
    }

    private <T> T find(Class<T> type, String name, Supplier<T> first) {
        return type.cast(byName.computeIfAbsent(List.of(type, name), key -> first.get()));
    }

    private static final class SharedNumber implements Shared<Integer> {
        private int number;

        @Override
        public synchronized Integer get() {
            return number;
        }

        @Override
        public synchronized void set(Integer value) {
            number = value;
        }

        @Override
        public synchronized Integer update(UnaryOperator<Integer> change) {
            number = change.apply(number);
            return number;
        }
    }
}
