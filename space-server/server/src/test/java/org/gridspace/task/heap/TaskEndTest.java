package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridMap;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what happens to permits, locks and modified values when a task or program ends. */
class TaskEndTest {
    private final EngineSpace space = new EngineSpace(TaskEndTest.class.getClassLoader());
    private final EngineSpace.Process program = space.process();

    @AfterEach
    void end() {
        space.close();
    }

    private static Cell root(EngineSpace.Process process, int number) {
        return (Cell) process.heap().resolver().root(number, Cell::new);
    }

    private static GridSemaphore twoPermits(EngineSpace.Process process) {
        return new GridSemaphore((Cell) process.heap().resolver().root(1, () -> GridSemaphore.make(2)));
    }

    private static Map<String, List<Integer>> map(EngineSpace.Process process) {
        return new GridMap<>(root(process, 2));
    }

    private static Queue<int[]> queue(EngineSpace.Process process) {
        return new GridQueue<>((Cell) process.heap().resolver().root(3, () -> GridQueue.make(9)));
    }

    private static GridAtomicReference<AtomicLong[]> reference(EngineSpace.Process process) {
        return GridAtomicReference.in(root(process, 4));
    }

    /** Runs a task, and returns its warnings. */
    private List<String> run(Consumer<EngineSpace.Process> code) {
        EngineSpace.Process task = space.process().asTask();
        code.accept(task);
        return task.end();
    }

    private int available() {
        return twoPermits(space.process()).availablePermits();
    }

    @Test
    void permits_ofEndedTasks_stayAcquiredUntilAnyoneReleasesThem() {
        assertThat(run(task -> twoPermits(task).drainPermits())).isEmpty();
        assertThat(available()).isZero();

        run(task -> twoPermits(task).release());
        twoPermits(program).release();
        assertThat(available()).isEqualTo(2);

        twoPermits(program).acquireUninterruptibly(2);
        program.end();
        assertThat(available()).isEqualTo(2);
    }

    @Test
    void permits_ofAKilledTask_areReturned() {
        EngineSpace.Process task = space.process().asTask();
        twoPermits(task).acquireUninterruptibly(2);

        task.kill();

        assertThat(available()).isEqualTo(2);
    }

    @Test
    void permits_thatTasksHaveReleasedForAProgram_areNotReturnedAgain() {
        for (int i = 0; i < 6; i++) {
            assertThat(twoPermits(program).tryAcquire()).isTrue();
            run(task -> twoPermits(task).release());
        }
        twoPermits(program).acquireUninterruptibly();
        program.kill();
        assertThat(available()).isEqualTo(2);

        run(task -> twoPermits(task).release(3));
        EngineSpace.Process next = space.process();
        twoPermits(next).acquireUninterruptibly(3);
        next.end();
        assertThat(available()).isEqualTo(2);
    }

    @Test
    void lock_thatATaskStillHolds_isReleasedWithAWarning() {
        assertThat(run(task -> new GridReadWriteLock(root(task, 5)).readLock().lock()))
                .singleElement()
                .asString()
                .contains("unlock()");
        assertThat(run(task -> {
                    var lock = new GridReadWriteLock(root(task, 5)).writeLock();
                    assertThat(lock.tryLock()).isTrue();
                    lock.unlock();
                }))
                .isEmpty();
    }

    private void fill() {
        map(program).put("a", new ArrayList<>(List.of(1)));
        queue(program).add(new int[1]);
        reference(program).set(new AtomicLong[] {new AtomicLong()});
    }

    @Test
    void value_modifiedAndNotStored_causesAWarning() {
        fill();
        List<Consumer<EngineSpace.Process>> tasks = List.of(
                task -> map(task).get("a").add(2),
                task -> map(task).getOrDefault("a", List.of()).add(2),
                task -> map(task).computeIfAbsent("b", key -> new ArrayList<>()).add(2),
                task -> map(task).putIfAbsent("a", List.of()).add(2),
                task -> map(task).values().forEach(list -> list.add(2)),
                task -> map(task).forEach((key, list) -> list.add(2)),
                task -> {
                    List<Integer> list = new ArrayList<>();
                    map(task).put("c", list);
                    list.add(2);
                },
                task -> {
                    map(task).get("a").add(2);
                    map(program).put("a", new ArrayList<>(List.of(3)));
                    assertThat(map(task).get("a")).containsExactly(3);
                },
                task -> queue(task).peek()[0]++,
                task -> queue(task).forEach(array -> array[0]++),
                task -> reference(task).get()[0].incrementAndGet());

        for (int i = 0; i < tasks.size(); i++) {
            assertThat(run(tasks.get(i)))
                    .as("task %d", i)
                    .singleElement()
                    .asString()
                    .contains("Store the value again");
        }
    }

    @Test
    void value_onlyReadOrStoredAgainOrRemoved_causesNoWarning() {
        fill();

        assertThat(run(task -> {
                    List<Integer> list = map(task).get("a");
                    list.add(2);
                    map(task).put("a", list);
                    map(task).compute("a", (key, same) -> same.add(3) ? same : null);
                    assertThat(map(task).values()).containsExactly(List.of(1, 2, 3));
                    map(task).put("b", new ArrayList<>());
                    map(task).remove("b").add(1);
                    assertThat(queue(task).peek()).hasSize(1);
                    queue(task).remove()[0]++;
                    assertThat(reference(task).get()).hasSize(1);
                    reference(task).getAndSet(null)[0].incrementAndGet();
                }))
                .isEmpty();
        assertThat(run(task -> {
                    List<Integer> list = map(task).get("a");
                    map(task).clear();
                    list.clear();
                }))
                .isEmpty();
    }

    /** Collects every local copy of a cell that only the finished operations of the task have referred to. */
    private static void collectGarbage() {
        var garbage = new WeakReference<>(new Object());
        await().until(() -> {
            System.gc();
            return garbage.refersTo(null);
        });
    }

    @Test
    void value_removedThroughANewHandleAfterAGarbageCollection_causesNoWarning() {
        fill();

        assertThat(run(task -> {
                    assertThat(queue(task).peek()).hasSize(1);
                    assertThat(reference(task).get()).hasSize(1);
                    collectGarbage();
                    queue(task).remove()[0]++;
                    reference(task).getAndSet(null)[0].incrementAndGet();
                }))
                .isEmpty();
    }

    @Test
    void value_ofAMapWithManyBuckets_storedThroughANewHandleAfterAGarbageCollection_causesNoWarning() {
        for (int i = 0; i < 40; i++) {
            map(program).put("key " + i, new ArrayList<>());
        }

        assertThat(run(task -> {
                    List<Integer> list = map(task).get("key 7");
                    collectGarbage();
                    list.add(2);
                    map(task).put("key 7", list);
                }))
                .isEmpty();
    }

    @Test
    void value_modifiedAmongManyLargeOnesThatOthersRemove_stillCausesAWarning() {
        Map<String, byte[]> others = new GridMap<>(root(program, 6));

        assertThat(run(task -> {
                    Map<String, byte[]> own = new GridMap<>(root(task, 6));
                    own.computeIfAbsent("first", key -> new byte[1])[0]++;
                    for (int i = 0; i < 10; i++) {
                        others.clear();
                        own.put("large " + i, new byte[1 << 20]);
                    }
                }))
                .singleElement()
                .asString()
                .contains("byte[]");
    }
}
