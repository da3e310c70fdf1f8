package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntSupplier;
import org.apache.commons.pool2.BaseKeyedPooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericKeyedObjectPool;
import org.apache.commons.pool2.impl.GenericKeyedObjectPoolConfig;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.OwnerSecret;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;
import org.gridspace.worker.sandbox.Child;
import org.gridspace.worker.sandbox.ChildDied;
import org.gridspace.worker.sandbox.Sandbox;
import org.jspecify.annotations.Nullable;

/**
 * Children bound to jobs, kept while their jobs go on: each has the code of one jar and serves tasks of that job with that
 * code only. A few more than tasks may run, so that jobs whose tasks alternate in the space don't take each other's
 * children away with every task, as far as there's memory for them; those that idled longest make room. Thread-safe.
 */
final class ChildRack implements Runners {
    /** How many children there may be beyond the tasks that may run, where memory allows. */
    static final int SPARE = 3;

    private static final Logger LOG = System.getLogger(ChildRack.class.getName());
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration FOR_ROOM = Duration.ofMillis(100);

    private final Sandbox usual;
    private final IntSupplier places;
    private final CodeCache code = new CodeCache();
    private final StretchCache stretches = StretchCache.ofHeap();
    private final InputCache inputs;
    private final Set<JobChild> alive = ConcurrentHashMap.newKeySet();
    private final Map<JobRun, Long> used = new ConcurrentHashMap<>();
    private final GenericKeyedObjectPool<Binding, JobChild> pool;

    /** Borrowers read, {@link #tidy} writes: the pool doesn't lend a child that it is looking at, and would start another one. */
    private final ReadWriteLock lending = new ReentrantReadWriteLock();

    /**
     * What the tasks of one child have in common.
     *
     * @param owner this worker's user's, if he has written them
     */
    private record Binding(
            JobRun job,
            String code,
            SpaceClient client,
            ChildJava java,
            @Nullable OwnerSecret owner) {}

    /** A child, and the files that it reads. */
    private final class JobChild {
        private final JobRun job;
        private final Child child;
        private final ProgramFiles program;
        private volatile boolean isUsed;

        private long meteredNanos; // guarded by this

        JobChild(JobRun job, Child child, ProgramFiles program) {
            this.job = job;
            this.child = child;
            this.program = program;
        }

        /** Of a child that has died, what it used since the last time isn't known. */
        synchronized void meter() {
            long more = child.processorNanos() - meteredNanos;
            if (more > 0) {
                meteredNanos += more;
                used.merge(job, more, Long::sum);
            }
        }
    }

    /**
     * None yet.
     *
     * @param usual the sandbox that says for how many there's memory
     * @param places how many tasks may run now
     * @param threads may be kept waiting
     */
    ChildRack(Sandbox usual, IntSupplier places, Executor threads) {
        this.usual = usual;
        this.places = places;
        this.inputs = InputCache.in(usual.inputs(), threads);
        var config = new GenericKeyedObjectPoolConfig<JobChild>();
        config.setMaxTotalPerKey(-1); // nobody waits here: the sandbox counts
        config.setMaxIdlePerKey(-1);
        config.setTestOnBorrow(true);
        config.setTestOnReturn(true);
        config.setTestWhileIdle(true);
        config.setMinEvictableIdleDuration(IDLE);
        config.setNumTestsPerEvictionRun(-1);
        config.setJmxEnabled(false);
        this.pool = new GenericKeyedObjectPool<>(new Binder(), config);
    }

    @Override
    public Loan borrow(HeldTask task, SpaceClient client, JobRun job)
            throws InterruptedException, IOException, ChildDied, CodeCache.CodeMissing {
        OwnerSecret owner = task.owner();
        var binding = new Binding(job, String.valueOf(task.entry().code), client, task.java(), owner);
        JobChild bound;
        lending.readLock().lockInterruptibly();
        try {
            bound = pool.borrowObject(binding);
        } catch (InterruptedException | IOException | ChildDied | CodeCache.CodeMissing e) {
            throw e;
        } catch (Exception e) { // borrowObject declares it
            if (e instanceof RuntimeException unforeseen && !pool.isClosed()) {
                throw unforeseen;
            }
            throw new IOException("the worker ends", e);
        } finally {
            lending.readLock().unlock();
        }
        return new Loan(bound.child, () -> {
            bound.isUsed = true;
            pool.returnObject(binding, bound);
        });
    }

    /** Gives blank children their code. */
    private final class Binder extends BaseKeyedPooledObjectFactory<Binding, JobChild> {
        /** A blank child may die by itself once. */
        @Override
        public JobChild create(Binding binding)
                throws InterruptedException, IOException, ChildDied, CodeCache.CodeMissing {
            Sandbox sandbox = binding.java.sandbox();
            byte[] jar = code.jar(binding.client, binding.job.id(), binding.code);
            try {
                return load(binding, jar, sandbox);
            } catch (ChildDied e) {
                if (e.limit().isPresent()) {
                    throw e;
                }
                LOG.log(Level.WARNING, "A new child died before its first task, trying another one: " + e.toString());
                return load(binding, jar, sandbox);
            }
        }

        private JobChild load(Binding binding, byte[] jar, Sandbox sandbox)
                throws InterruptedException, IOException, ChildDied, CodeCache.CodeMissing {
            ProgramFiles program = ProgramFiles.borrow(
                    jar, binding.owner, binding.java.admission().isProgramsOwn(), inputs, binding.client.pieces());
            Child child = null;
            boolean isLoaded = false;
            try {
                if (size() > Math.min(places.getAsInt() + SPARE, usual.children())) { // this one counts already
                    pool.clearOldest();
                }
                child = sandbox.borrow(FOR_ROOM);
                while (child == null) { // none was idle, or others were quicker
                    pool.clearOldest();
                    child = sandbox.borrow(FOR_ROOM);
                }
                child.load(
                        binding.code,
                        jar,
                        program.paths().stream().map(sandbox::seenByChild).toList());
                isLoaded = true;
                var bound = new JobChild(binding.job, child, program);
                alive.add(bound);
                return bound;
            } finally {
                if (!isLoaded) {
                    close(child, program);
                }
            }
        }

        @Override
        public PooledObject<JobChild> wrap(JobChild child) {
            return new DefaultPooledObject<>(child);
        }

        /** Why a new one is of no use is for its first task to find out, and to tell. */
        @Override
        public boolean validateObject(Binding binding, PooledObject<JobChild> pooled) {
            JobChild bound = pooled.getObject();
            return !bound.isUsed || bound.child.isAlive() && !binding.job.isOver();
        }

        @Override
        public void destroyObject(Binding binding, PooledObject<JobChild> pooled) {
            JobChild bound = pooled.getObject();
            bound.meter();
            alive.remove(bound);
            close(bound.child, bound.program);
        }

        private void close(@Nullable Child child, ProgramFiles program) {
            if (child != null) {
                child.close();
            }
            program.close();
        }
    }

    @Override
    public Inputs inputs(SpaceClient client, UUID job) {
        return new TaskInputs(inputs, usual::seenByChild, client, job);
    }

    @Override
    public CompletableFuture<Reply> read(SpaceClient client, HeapReading reading) {
        return stretches.read(client.address().spaceId(), reading, client::readHeap);
    }

    @Override
    public Map<JobRun, Long> used() {
        alive.forEach(JobChild::meter);
        Map<JobRun, Long> all = new HashMap<>();
        used.keySet().forEach(job -> all.put(job, Objects.requireNonNullElse(used.remove(job), 0L)));
        return all;
    }

    @Override
    public boolean mayHaveUsed() {
        return !alive.isEmpty() || !used.isEmpty();
    }

    @Override
    public boolean hasCode(String sha256) {
        return code.has(sha256);
    }

    @Override
    public long bytesOf(Set<String> roots) {
        return inputs.bytesOf(roots);
    }

    /** Threads of a job may go on in a child that has no task. */
    @Override
    public void rest() {
        pool.clear();
    }

    /** Ends its idle children; the busy ones end when they come back. */
    @Override
    public void end(JobRun job) {
        pool.getKeys().stream().filter(binding -> binding.job == job).forEach(pool::clear);
    }

    /** Ends children that had nothing to do for half a minute, or died; not while one is being started. */
    @Override
    public void tidy() {
        if (!lending.writeLock().tryLock()) {
            return;
        }
        try {
            pool.evict();
        } catch (Exception e) { // evict declares it
            LOG.log(pool.isClosed() ? Level.DEBUG : Level.WARNING, "Idle children stay for now", e);
        } finally {
            lending.writeLock().unlock();
        }
    }

    /** How many there are, idle and busy. */
    int size() {
        return pool.getNumActive() + pool.getNumIdle();
    }

    @Override
    public void close() {
        pool.close();
    }
}
