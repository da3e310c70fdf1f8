package org.gridspace.grid;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import net.jini.space.JavaSpace05;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.space.GridAddress;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a compute grid: a space that holds jobs and named shared objects, and the workers that run tasks for
 * that space. Thread-safe.
 *
 * <pre>{@code
 * try (Grid grid = Grid.connect("jini://host:4160/SPACE");
 *      GridExecutor pool = grid.executor("primes")) {
 *   Future<Integer> answer = pool.submit(() -> 42);
 * }
 * }</pre>
 */
@PublicApi
public interface Grid extends AutoCloseable {
    /**
     * Connects to the default grid, which is the first of the following that applies:
     *
     * <ul>
     *   <li>the grid named by {@code gridspace run} or by the system property {@code gridspace.uri};
     *   <li>the grid of the node on this machine, using the node's own space;
     *   <li>the grid to which this machine's credentials belong;
     *   <li>the grid that is discovered by multicast.
     * </ul>
     *
     * @return the connected grid
     * @throws GridUnavailable if no grid is found, or if there are several spaces to choose from
     */
    static Grid connect() {
        return connect(ConnectOptions.standard());
    }

    /**
     * Like {@link #connect()}, with options. If the options name {@linkplain ConnectOptions#credentials credentials},
     * connects to their grid, through the tracker that is recorded with them.
     *
     * @param options the options for connecting
     * @return the grid
     */
    static Grid connect(ConnectOptions options) {
        return DefaultGridLocator.connect(options);
    }

    /**
     * Connects to the grid of a space that is found through a tracker. While no tracker responds, the space is looked
     * up through the members that this user's processes have contacted before.
     *
     * @param uri {@code jini://HOST[:PORT][/SPACE]}, where the port defaults to 4160 and the space name may be omitted
     *     if there is only one space; or {@code peer://HOST[:PORT][/SPACE]} to contact any member instead of a tracker,
     *     where the port defaults to 4170
     * @return the connected grid
     * @throws GridUnavailable if the host, tracker or space does not exist, or if there are several spaces to choose
     *     from. The call waits 5 seconds for a tracker or space that is absent, 15 seconds for one that does not
     *     respond at all, and one minute for one that is slow ({@link WaitLimit})
     * @throws IllegalArgumentException if the URI is malformed, or if it refers to another machine and the network has
     *     not been declared trusted (see {@link ConnectOptions})
     */
    static Grid connect(String uri) {
        return connect(uri, ConnectOptions.standard());
    }

    /**
     * Connects like {@link #connect(String)}, with options that allow other machines in a trusted network or a longer
     * wait for a grid that is still starting.
     *
     * @param uri the address of the grid, as for {@link #connect(String)}
     * @param options the connection options
     * @return the connected grid
     */
    static Grid connect(String uri, ConnectOptions options) {
        return ConnectedGrid.connect(GridAddress.parse(uri), options);
    }

    /**
     * Connects like {@link #connect(String)}, with a timeout for a grid that may still be starting.
     *
     * @param uri the address of the grid, as for {@link #connect(String)}
     * @param timeout how long to wait for the tracker and the space
     * @return the connected grid
     */
    static Grid connect(String uri, Duration timeout) {
        return connect(uri, ConnectOptions.builder().timeout(timeout).build());
    }

    /**
     * Connects to the grid of a space in the given network, which may be reachable from other machines.
     *
     * @param network the network to search
     * @param space the name of the space, or null if there is only one
     * @return the connected grid
     * @throws GridUnavailable under the same conditions as {@link #connect(String)}
     */
    @Internal
    static Grid connect(GridNetwork network, @Nullable String space) {
        return ConnectedGrid.connect(network, space, WaitLimit.standard());
    }

    /**
     * Connects like {@link #connect(GridNetwork, String)}, with a timeout for a grid that may still be starting.
     *
     * @param network the network to search
     * @param space the name of the space, or null if there is only one
     * @param timeout how long to wait for the tracker and the space
     * @return the connected grid
     */
    @Internal
    static Grid connect(GridNetwork network, @Nullable String space, Duration timeout) {
        return ConnectedGrid.connect(network, space, WaitLimit.of(timeout));
    }

    /**
     * Starts an embedded grid with a space in this process, and a worker process that runs tasks in sandboxes. The
     * worker exits when the grid is closed or this process exits. If the worker cannot run, tasks fail with a
     * {@link GridUnavailable} that gives the reason. Tasks have the same maximum heap size as this program and no time
     * limit.
     *
     * @param workers the number of tasks that run at a time, each in its own process; at least 1
     * @return the started grid
     * @throws GridUnavailable if gridspace-local is not on the class path, or the grid fails to start
     * @throws IllegalArgumentException if {@code workers} is less than 1
     */
    static Grid local(int workers) {
        if (workers < 1) {
            throw new IllegalArgumentException("the number of workers must be 1 or more, but was " + workers);
        }
        return LocalGridProvider.find("Grid.local").start(workers);
    }

    /**
     * Starts an embedded grid like {@link #local(int)}, with options for the workers and the permissions of tasks.
     *
     * @param options the number of workers and the limits of tasks
     * @return the started grid
     * @throws GridUnavailable if gridspace-local is not on the class path, or the grid fails to start
     */
    static Grid local(LocalOptions options) {
        return LocalGridProvider.find("Grid.local").start(options);
    }

    /**
     * Starts a grid with a space in this process, and workers on other machines. Tasks can be submitted at once. A machine that fails is
     * reported in one warning and tried again, and a worker that is lost is replaced. If no worker can be started, tasks fail with a
     * {@link GridUnavailable} that gives the reason. The workers exit when the grid is closed or this process ends.
     *
     * @param workers the workers to start; at least one group
     * @return the started grid
     * @throws GridUnavailable if gridspace-local is not on the class path, or the grid fails to start
     */
    static Grid launch(Workers... workers) {
        if (workers.length == 0) {
            throw new IllegalArgumentException("Grid.launch needs workers, such as Workers.ssh(\"host\")");
        }
        return LocalGridProvider.find("Grid.launch").launch(List.of(workers));
    }

    /**
     * Starts a grid without worker processes or a sandbox, for debugging and quick tests. The space is in this process,
     * and tasks run on threads of this process.
     *
     * <p>Tasks and results are serialized as on any other grid, and a task that cannot be serialized is rejected.
     * However, tasks use the program's own classes, so breakpoints work and static fields are shared with the program.
     * Their requests to the space are rate-limited as on a worker.
     *
     * @return the started grid
     * @throws GridUnavailable if gridspace-local is not on the class path
     */
    static Grid inProcess() {
        return LocalGridProvider.find("Grid.inProcess").inProcess();
    }

    /** Returns the grid's space through the standard JavaSpaces interface. */
    JavaSpace05 space();

    /** Returns a view of the grid's space that supports records, queries and futures. */
    default TypedSpace typedSpace() {
        return TypedSpace.of(space());
    }

    /**
     * Returns the distributed lock with the given name, which is shared by all programs that use this space. Closing
     * the grid does not release a lock that a thread holds.
     *
     * @param name the name of the lock, 1 to 256 characters
     * @return the lock
     * @throws IllegalArgumentException if the name is empty or too long
     */
    GridLock lock(String name);

    /**
     * Returns the shared object with the given name. All programs that use this space, and all tasks that capture the
     * object, see the same object. The first program that requests the object creates it. It stays until a program
     * {@linkplain #remove removes} it.
     *
     * <pre>{@code
     * class Scene extends SharedObject { int frame; synchronized void next() { frame++; } }
     * Scene scene = grid.share("scene", Scene.class, Scene::new);
     * scene.next();
     * }</pre>
     *
     * @param <T> the type of the object
     * @param name the name of the object, 1 to 240 characters
     * @param type the class of the object
     * @param first creates the object if it does not exist; may request other shared objects
     * @return the shared object
     * @throws IllegalStateException if the program is not woven; the message explains how to start it
     * @throws ClassCastException if the existing object with this name is of another class
     * @throws org.gridspace.task.heap.HeapFailure if the space cannot be reached, or if two threads create objects that request each other
     */
    <T extends SharedObject> T share(String name, Class<T> type, Supplier<? extends T> first);

    /**
     * Returns a handle to the shared object with the given name. This is the equivalent of {@link #share} for programs
     * that are not woven. The object may also be of any class that can be serialized with a task.
     *
     * @param <T> the type of the object
     * @param name the name of the object, 1 to 240 characters
     * @param type the class of the object
     * @param first creates the object if it does not exist
     * @return a handle through which the object is read and updated
     */
    <T> GridHandle<T> handle(String name, Class<T> type, Supplier<? extends T> first);

    /**
     * Returns the distributed read-write lock with the given name, which behaves like a {@link
     * java.util.concurrent.locks.ReentrantReadWriteLock}.
     *
     * <p>The following also applies to semaphores, latches, barriers, atomic variables, maps and queues. The first
     * program that requests the object creates it, and it is removed one minute after the last program has stopped
     * using it. A map, queue or atomic variable instead stays until it is {@linkplain #remove removed}, unless it is empty,
     * 0 or null and not {@linkplain #keep kept}. Anything that a process holds is released when the process exits.
     *
     * @param name the name of the lock, 1 to 240 characters; objects of different kinds, such as a lock and a map, are
     *     unrelated even if they have the same name
     * @return the lock
     * @throws IllegalArgumentException if the name is empty or too long
     * @throws org.gridspace.task.heap.HeapFailure if the space cannot be reached
     */
    GridReadWriteLock readWriteLock(String name);

    /**
     * Returns the distributed semaphore with the given name, which behaves like a
     * {@link java.util.concurrent.Semaphore}. See {@link #readWriteLock} for its lifetime and the exceptions.
     *
     * @param name the name of the semaphore, 1 to 240 characters
     * @param permits the initial number of permits; ignored if the semaphore exists
     * @return the semaphore
     */
    GridSemaphore semaphore(String name, int permits);

    /**
     * Returns the distributed latch with the given name, which behaves like a
     * {@link java.util.concurrent.CountDownLatch}. See {@link #readWriteLock} for its lifetime and the exceptions.
     *
     * @param name the name of the latch, 1 to 240 characters
     * @param count the initial count; ignored if the latch exists
     * @return the latch
     */
    GridCountDownLatch countDownLatch(String name, int count);

    /**
     * Returns the distributed barrier with the given name, which behaves like a
     * {@link java.util.concurrent.CyclicBarrier}. See {@link #readWriteLock} for its lifetime and the exceptions.
     *
     * @param name the name of the barrier, 1 to 240 characters
     * @param parties the number of threads that must arrive to trip the barrier; ignored if the barrier exists
     * @return the barrier
     */
    default GridCyclicBarrier cyclicBarrier(String name, int parties) {
        return cyclicBarrier(name, parties, null);
    }

    /**
     * Returns a distributed barrier like {@link #cyclicBarrier(String, int)}, with a barrier action.
     *
     * @param name the name of the barrier, 1 to 240 characters
     * @param parties the number of threads that must arrive to trip the barrier; ignored if the barrier exists
     * @param action runs before the waiting threads are released, whenever the last thread to arrive belongs to this
     *     program; null for no action
     * @return the barrier
     */
    GridCyclicBarrier cyclicBarrier(String name, int parties, @Nullable Runnable action);

    /**
     * Returns the distributed {@code long} variable with the given name, which behaves like an
     * {@link java.util.concurrent.atomic.AtomicLong}. Its initial value is 0. See {@link #readWriteLock} for its
     * lifetime and the exceptions.
     *
     * @param name the name of the variable, 1 to 240 characters
     * @return the variable
     */
    GridAtomicLong atomicLong(String name);

    /**
     * Returns the distributed reference with the given name, which behaves like an
     * {@link java.util.concurrent.atomic.AtomicReference}. Its initial value is null. See {@link #readWriteLock} for
     * its lifetime and the exceptions.
     *
     * @param <V> the type of the value
     * @param name the name of the reference, 1 to 240 characters
     * @return the reference
     */
    <V> GridAtomicReference<V> atomicReference(String name);

    /**
     * Returns the distributed map with the given name, which behaves like a
     * {@link java.util.concurrent.ConcurrentHashMap}. See {@link #readWriteLock} for its lifetime and the exceptions.
     *
     * @param <K> the type of the keys
     * @param <V> the type of the values
     * @param name the name of the map, 1 to 240 characters
     * @return the map
     */
    <K, V> ConcurrentMap<K, V> map(String name);

    /**
     * Returns the distributed queue with the given name, which behaves like a
     * {@link java.util.concurrent.LinkedBlockingQueue}. A new queue has a capacity of {@link Integer#MAX_VALUE}. See
     * {@link #readWriteLock} for its lifetime and the exceptions.
     *
     * @param <E> the type of the elements
     * @param name the name of the queue, 1 to 240 characters
     * @return the queue
     */
    default <E> BlockingQueue<E> queue(String name) {
        return queue(name, Integer.MAX_VALUE);
    }

    /**
     * Returns a distributed queue like {@link #queue(String)}, with a limited capacity.
     *
     * @param <E> the type of the elements
     * @param name the name of the queue, 1 to 240 characters
     * @param capacity the maximum number of elements; ignored if the queue exists
     * @return the queue
     */
    <E> BlockingQueue<E> queue(String name, int capacity);

    /**
     * Keeps a named map, queue or atomic variable until a program {@linkplain #remove removes} it, even while it
     * is empty. Like an entry, it survives restarts of a durable or replicated space, and is part of backups.
     *
     * <pre>{@code
     * BlockingQueue<String> orders = grid.keep(grid.queue("orders", 100)); // keeps its capacity
     * }</pre>
     *
     * @param <T> the type of the object
     * @param object a result of {@link #map}, {@link #queue}, {@link #atomicLong} or {@link #atomicReference}; a result of
     *     {@link #share} or {@link #handle} is accepted too, but stays anyway
     * @return the same object
     * @throws IllegalArgumentException if the object is not such a result of this grid
     * @throws org.gridspace.task.heap.HeapFailure if the object has been removed, if the space already keeps 5,000
     *     objects or cannot be reached
     */
    <T> T keep(T object);

    /**
     * Removes a named shared object, map, queue or atomic variable with its contents, whether or not it is {@linkplain #keep kept}.
     * Its operations then fail in all programs and tasks, and the next request for its name creates a new object.
     * Removing an object twice has no effect.
     *
     * @param object a result of {@link #share}, {@link #handle}, {@link #map}, {@link #queue}, {@link #atomicLong} or
     *     {@link #atomicReference}
     * @throws IllegalArgumentException if the object is not such a result of this grid
     * @throws org.gridspace.task.heap.HeapFailure if the space cannot be reached
     */
    void remove(Object object);

    /**
     * Removes the object that {@link #share} and {@link #handle} return for a name, like {@link #remove}. The object is not read, so
     * this also works after its class has changed. Has no effect if there is no such object.
     *
     * @param name the name of the object
     * @throws org.gridspace.task.heap.HeapFailure if the space cannot be reached
     */
    void removeShared(String name);

    /**
     * Starts a job with the {@linkplain JobOptions#standard default options}.
     *
     * @param job the display name of the job
     * @return the executor of the new job
     */
    default GridExecutor executor(String job) {
        return executor(job, JobOptions.standard());
    }

    /**
     * Starts a job and returns an executor whose tasks run on the workers of this grid. Each call starts a separate
     * job, even if the name is the same.
     *
     * @param job the display name of the job
     * @param options the options of the job
     * @return the executor of the new job
     */
    GridExecutor executor(String job, JobOptions options);

    /**
     * Closes all open jobs and disconnects from the grid. Unfinished tasks are cancelled, whether or not they have
     * started. Threads that wait for such a task get a {@link java.util.concurrent.CancellationException}.
     */
    @Override
    void close();
}
