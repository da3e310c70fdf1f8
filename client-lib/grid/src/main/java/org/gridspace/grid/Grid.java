package org.gridspace.grid;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import net.jini.space.JavaSpace05;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.jspecify.annotations.Nullable;

/**
 * A grid: one space that holds jobs and shared objects by name, and whoever works for it. Thread-safe.
 *
 * {@snippet :
 * try (Grid grid = Grid.connect("jini://host:4160/SPACE");
 *      GridExecutor pool = grid.executor("primes")) {
 *   Future<Integer> answer = pool.submit(() -> 42);
 * }
 * }
 */
public interface Grid extends AutoCloseable {
    /**
     * Joins the grid that is at hand: the one that {@code gridspace run} or the property {@code gridspace.uri} names; else that of this machine's node, in the
     * node's own space; else that of this machine's keys; else the one that answers by multicast.
     *
     * @throws GridUnavailable if there is none, or several spaces to choose from
     */
    static Grid connect() {
        return NearestGrid.connect(ConnectOptions.standard());
    }

    /**
     * Joins the grid of a space that is found through a tracker; while none answers, through the members that this user's processes have met.
     *
     * @param uri {@code jini://HOST[:PORT][/SPACE]}; the port is 4160 unless given; without a name, the only space found. {@code peer://HOST[:PORT][/SPACE]} names
     *     any member instead, at 4170 unless given
     * @throws GridUnavailable if there is no such host, tracker or space, or several spaces to choose from. What isn't there is given up after 5 seconds,
     *     what is slow after a minute ({@link WaitLimit})
     * @throws IllegalArgumentException if the address isn't one of this form; or is another machine's, and nobody has said that the network is trusted: see {@link
     *     ConnectOptions}
     */
    static Grid connect(String uri) {
        return connect(uri, ConnectOptions.standard());
    }

    /** As {@link #connect(String)}, also to other machines in a network that one trusts, or for a grid that may only be starting. */
    static Grid connect(String uri, ConnectOptions options) {
        return ConnectedGrid.connect(GridAddress.parse(uri), options);
    }

    /**
     * As {@link #connect(String)}, for a grid that may only be starting.
     *
     * @param timeout how long to wait for its tracker, and for its space
     */
    static Grid connect(String uri, Duration timeout) {
        return connect(uri, ConnectOptions.builder().timeout(timeout).build());
    }

    /**
     * Joins the grid of a space that is found in a network, which may be one that others reach.
     *
     * @param network where to look
     * @param space the space's name; null for the only one
     * @throws GridUnavailable as {@link #connect(String)}
     */
    static Grid connect(GridNetwork network, @Nullable String space) {
        return ConnectedGrid.connect(network, space, WaitLimit.standard());
    }

    /**
     * As {@link #connect(GridNetwork, String)}, for a grid that may only be starting.
     *
     * @param timeout how long to wait for its tracker, and for its space
     */
    static Grid connect(GridNetwork network, @Nullable String space, Duration timeout) {
        return ConnectedGrid.connect(network, space, WaitLimit.of(timeout));
    }

    /**
     * Starts an embedded grid: a tracker and a space in this process, and real sandboxed worker processes that end with
     * the grid, or with this process. If none of them can run, tasks fail with a {@link GridUnavailable} that says why. Tasks have as much heap as
     * this program may have, and no limit of time.
     *
     * @param workers how many worker processes, 1 or more
     * @throws GridUnavailable if gridspace-local isn't on the class path, or the grid doesn't come up
     * @throws IllegalArgumentException if {@code workers} is less than 1
     */
    static Grid local(int workers) {
        if (workers < 1) {
            throw new IllegalArgumentException("a grid has 1 or more workers, not " + workers);
        }
        return LocalGridProvider.find("Grid.local").start(workers);
    }

    /**
     * As {@link #local(int)}, with options for the workers and what tasks may do there.
     *
     * @throws GridUnavailable if gridspace-local isn't on the class path, or the grid doesn't come up
     */
    static Grid local(LocalOptions options) {
        return LocalGridProvider.find("Grid.local").start(options);
    }

    /**
     * Starts a grid without processes or a sandbox, for debuggers and quick tests: a space in this process, and threads of it that run the tasks. Tasks are
     * packed, travel and come back as on any grid, and what can't travel is refused; but they use the program's own classes, so that breakpoints
     * hold and static fields are shared with the program. What they ask of the space is paced as on a worker.
     *
     * @throws GridUnavailable if gridspace-local isn't on the class path
     */
    static Grid inProcess() {
        return LocalGridProvider.find("Grid.inProcess").inProcess();
    }

    /** The space, by the standard interface. */
    JavaSpace05 space();

    /** The space with records, queries and futures. */
    default TypedSpace typedSpace() {
        return TypedSpace.of(space());
    }

    /**
     * The lock of this name: one for all programs that use this space. What a thread holds it goes on holding when the grid is closed.
     *
     * @param name 1 to 256 characters
     * @throws IllegalArgumentException if the name is empty or longer
     */
    GridLock lock(String name);

    /**
     * The shared object of this name: the same one for all programs of this space, and for tasks that capture it. The first program that asks makes it; it goes a minute after the last one that uses
     * it.
     *
     * {@snippet :
     * class Scene extends SharedObject { int frame; synchronized void next() { frame++; } }
     * Scene scene = grid.share("scene", Scene.class, Scene::new);
     * scene.next();
     * }
     *
     * @param name 1 to 240 characters
     * @param first makes it; it may ask for others
     * @throws IllegalStateException if the program isn't woven; the message says how to start it
     * @throws ClassCastException if the object of this name is of another class
     * @throws org.gridspace.task.heap.HeapFailure if the space can't be reached, or its hosts don't all run this release yet; or if two threads make objects that ask for each other
     */
    <T extends SharedObject> T share(String name, Class<T> type, Supplier<? extends T> first);

    /** The shared object of this name, as {@link #share}, for programs that aren't woven; it may also be of any class that could travel with a task. */
    <T> GridHandle<T> handle(String name, Class<T> type, Supplier<? extends T> first);

    /**
     * The lock of this name that many may have for reading or one for writing, as {@link java.util.concurrent.locks.ReentrantReadWriteLock}. This and all below are made by the first program
     * that asks, and go a minute after the last one that uses them. What a process holds of them is free again when it ends.
     *
     * @param name 1 to 240 characters; a lock and a map of one name have nothing to do with each other
     * @throws IllegalArgumentException if the name is empty or longer
     * @throws org.gridspace.task.heap.HeapFailure if the space can't be reached, or its hosts don't all run this release yet
     */
    GridReadWriteLock readWriteLock(String name);

    /**
     * The semaphore of this name, as {@link java.util.concurrent.Semaphore}.
     *
     * @param permits how many a new one has
     */
    GridSemaphore semaphore(String name, int permits);

    /**
     * The latch of this name, as {@link java.util.concurrent.CountDownLatch}.
     *
     * @param count from where a new one counts
     */
    GridCountDownLatch countDownLatch(String name, int count);

    /**
     * The barrier of this name, as {@link java.util.concurrent.CyclicBarrier}.
     *
     * @param parties for how many a new one is
     */
    default GridCyclicBarrier cyclicBarrier(String name, int parties) {
        return cyclicBarrier(name, parties, null);
    }

    /**
     * As {@link #cyclicBarrier(String, int)}.
     *
     * @param action what is done each time the last to arrive is a thread of this program, before all go on
     */
    GridCyclicBarrier cyclicBarrier(String name, int parties, @Nullable Runnable action);

    /** The number of this name, as {@link java.util.concurrent.atomic.AtomicLong}; at first 0. */
    GridAtomicLong atomicLong(String name);

    /** The reference of this name, as {@link java.util.concurrent.atomic.AtomicReference}; at first null. */
    <V> GridAtomicReference<V> atomicReference(String name);

    /** The map of this name, as {@link java.util.concurrent.ConcurrentHashMap}. */
    <K, V> ConcurrentMap<K, V> map(String name);

    /** The queue of this name, as {@link java.util.concurrent.LinkedBlockingQueue}. */
    default <E> BlockingQueue<E> queue(String name) {
        return queue(name, Integer.MAX_VALUE);
    }

    /**
     * As {@link #queue(String)}.
     *
     * @param capacity for how many elements a new one has room
     */
    <E> BlockingQueue<E> queue(String name, int capacity);

    /** Begins a job with the standard options. */
    default GridExecutor executor(String job) {
        return executor(job, JobOptions.standard());
    }

    /**
     * Begins a job: an executor whose tasks are run by the workers of this grid. Two with the same name are two jobs.
     *
     * @param job what people will see it called
     */
    GridExecutor executor(String job, JobOptions options);

    /**
     * Ends the jobs that are still open and leaves the grid. Tasks that haven't ended are cancelled, begun or not: whoever waits for one gets a {@link
     * java.util.concurrent.CancellationException}.
     */
    @Override
    void close();
}
