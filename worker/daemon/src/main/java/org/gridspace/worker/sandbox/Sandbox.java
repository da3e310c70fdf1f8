package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.gridspace.child.image.Jdk;
import org.gridspace.child.image.SandboxImage;
import org.gridspace.disk.Os;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * Children for tasks, at the strongest level that this machine gives. Thread-safe.
 *
 * <p>A pool keeps one blank child ready: it is started, guarded and warm, but has seen no job. A borrowed child serves
 * one job and is killed after it; its successor is started in the background at the same moment as it is borrowed.
 */
public final class Sandbox implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Sandbox.class.getName());
    private static final Duration WAIT_FOR_CHILD = Duration.ofMinutes(3);

    private final SandboxProfile profile;
    private final SandboxLevel level;
    private final int java;
    private final List<String> missing;
    private final Capacity capacity;
    private final SandboxResources resources;
    private final ChildFactory factory;
    private final GenericObjectPool<Child> pool;
    private final Semaphore borrowers;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ScheduledExecutorService refill = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "gridspace-sandbox-refill");
        thread.setDaemon(true);
        return thread;
    });

    private Sandbox(
            LevelSearch.Found found,
            ChildContext context,
            SandboxResources resources,
            Capacity capacity,
            SpareTimes times) {
        this.profile = context.profile();
        this.level = found.plan().level();
        this.java = found.plan().java();
        this.missing = List.copyOf(found.missing());
        this.capacity = capacity;
        this.resources = resources;
        this.borrowers = new Semaphore(capacity.children());
        GenericObjectPoolConfig<Child> config = new GenericObjectPoolConfig<>();
        config.setMaxTotal(capacity.total());
        config.setMaxIdle(capacity.total());
        config.setMinIdle(capacity.spares());
        config.setMaxWait(WAIT_FOR_CHILD);
        config.setTestOnBorrow(true);
        config.setTestWhileIdle(true);
        config.setSoftMinEvictableIdleDuration(times.surplus());
        config.setMinEvictableIdleDuration(times.oldest());
        config.setNumTestsPerEvictionRun(-1);
        config.setJmxEnabled(false);
        this.factory = resources.factory(found.plan(), context, resources.priority());
        this.pool = new GenericObjectPool<>(factory, config);
        long pause = times.check().toMillis();
        refill.scheduleWithFixedDelay(this::tidy, pause, pause, TimeUnit.MILLISECONDS);
    }

    /**
     * Reads the policy, finds out by trying which level this machine gives, and starts the first blank child.
     *
     * @throws PolicyProblem if the policy file is wrong, or asks for what can't be promised at this level
     * @throws SandboxUnavailable if the demanded level can't be reached, or the ceiling on memory has no room for a child
     * @throws IOException if no child can be started at all
     */
    public static Sandbox open(SandboxConfig config) throws PolicyProblem, IOException {
        return open(SandboxProfile.read(config.policyFile()), config);
    }

    /** The same for a policy that is read already. */
    public static Sandbox open(SandboxProfile profile, SandboxConfig config) throws PolicyProblem, IOException {
        return open(profile, config, SpareTimes.STANDARD, null);
    }

    /** The same for a policy that is read already, without a ceiling on memory. */
    public static Sandbox open(SandboxProfile profile, @Nullable SandboxLevel demanded, int maxChildren)
            throws PolicyProblem, IOException {
        SandboxConfig config = new SandboxConfig(Path.of(profile.source()), demanded, maxChildren);
        return open(profile, config, SpareTimes.STANDARD, null);
    }

    /**
     * The same with everything given.
     *
     * @param image what children are started from; null for what is found
     */
    static Sandbox open(SandboxProfile profile, SandboxConfig config, SpareTimes times, @Nullable SandboxImage image)
            throws PolicyProblem, IOException {
        return open(
                profile,
                config.demanded(),
                times,
                image,
                SandboxResources.open(null, config.priority()),
                childBytes -> Capacity.of(config.slots(), config.maxChildren(), childBytes, config.memory()));
    }

    /**
     * A sandbox on another Java of this machine, whose children are borrowed in place of this one's: together there may be as many as this one lends. None is kept
     * ready. Takes some seconds the first time that this Java is used for it.
     *
     * @param profile as this one's
     * @param level which must be reached
     */
    public Sandbox openBeside(SandboxProfile profile, SandboxLevel level, Jdk jdk) throws PolicyProblem, IOException {
        SandboxImage image = SandboxImage.of(jdk, Tools.isRoot())
                .orElseThrow(() -> new SandboxUnavailable("no runtime image can be made of " + jdk.home()));
        return open(
                profile,
                level,
                SpareTimes.STANDARD,
                image,
                SandboxResources.open(inputs(), resources.priority()),
                childBytes -> new Capacity(capacity.children(), 0, childBytes));
    }

    /** Says how many children there may be, by the most that one can take. */
    private interface Sizing {
        Capacity of(long childBytes) throws SandboxUnavailable;
    }

    private static Sandbox open(
            SandboxProfile profile,
            @Nullable SandboxLevel demanded,
            SpareTimes times,
            @Nullable SandboxImage image,
            SandboxResources resources,
            Sizing sizing)
            throws PolicyProblem, IOException {
        Runnable undo = resources::close;
        try {
            Sandbox sandbox = started(profile, demanded, times, image, resources, sizing);
            undo = sandbox::close;
            sandbox.pool.preparePool();
            undo = () -> {};
            return sandbox;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the sandbox was tried", e);
        } catch (PolicyProblem | IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) { // preparePool declares it, and starting a child throws the kinds above
            throw new IOException(e.getMessage(), e);
        } finally {
            undo.run();
        }
    }

    private static Sandbox started(
            SandboxProfile profile,
            @Nullable SandboxLevel demanded,
            SpareTimes times,
            @Nullable SandboxImage given,
            SandboxResources resources,
            Sizing sizing)
            throws PolicyProblem, IOException, InterruptedException {
        Path folder = resources.folder().path();
        SandboxImage found = given == null ? SandboxImage.find(folder, Tools.isRoot()) : given;
        SandboxImage image = StagedImage.readable(found, folder);
        TaskNetwork network = TaskNetwork.of(profile, folder);
        ChildContext context = ChildContext.of(profile, network, resources.watch());
        LevelSearch.Found level = new LevelSearch(profile, network, image, context, resources).find(demanded);
        Capacity capacity = sizing.of(level.plan().memory());
        return new Sandbox(level, context, resources, capacity, times);
    }

    /** The level that children run at. */
    public SandboxLevel level() {
        return level;
    }

    /** The level that children on a Java without a security manager can have under the same policy. */
    public SandboxLevel levelWithoutManager() {
        if (profile.everythingInside() && level.isolated()) {
            return level;
        }
        return level.isolated() ? SandboxLevel.OS : SandboxLevel.PROCESS;
    }

    /**
     * Whether a task that wants to get out is held to all of the policy, as far as the level goes: without Java's own layer there's nobody to tell one host from
     * another, and where that layer is all there is, whoever may do everything inside gets past it. Beyond Linux nothing bounds what a child takes.
     */
    public boolean holdsStrangers() {
        return Os.isLinux()
                && (!profile.everythingInside() || profile.onlyByManager().isEmpty() && level != SandboxLevel.JVM);
    }

    /** The feature version of its children's Java. */
    public int java() {
        return java;
    }

    /** What keeps this machine from a higher level, each in one line with how to get it; empty if all is well. */
    public List<String> missing() {
        return missing;
    }

    /** Where inputs of jobs are put: files there are read by any child that knows their names. */
    public Path inputs() {
        return resources.inputs();
    }

    /** What children call something in that folder. */
    public Path seenByChild(Path input) {
        return resources.seenInputs(level).resolve(inputs().relativize(input));
    }

    /** One line for people: the level, and what is missing. */
    public String describe() {
        if (missing.isEmpty()) {
            return "sandbox level: " + level;
        }
        return "sandbox level: " + level + " (" + String.join("; ", missing) + ")";
    }

    /**
     * How many children may be borrowed at the same time: as many as were asked for, or as many as have room under the ceiling
     * on memory, each counted with the most that it can take.
     */
    public int children() {
        return capacity.children();
    }

    /** The most memory that one child can take, in bytes: heap, direct memory, stacks and the JVM's own. */
    public long childBytes() {
        return capacity.childBytes();
    }

    /** Whether blank children are kept ready; if not, those that are end. */
    public void keepSpares(boolean are) {
        pool.setMaxIdle(are ? capacity.total() : 0); // or each child that ends gets a successor
        pool.setMinIdle(are ? capacity.spares() : 0);
        inBackground(are ? this::fill : pool::clear);
    }

    /** How many blank children are ready. */
    int spares() {
        return pool.getNumIdle();
    }

    /** Ends what is left of this sandbox when this process was killed. */
    Guardian guardian() {
        return resources.guardian();
    }

    /**
     * A blank, warm child for one job. Waits while {@code maxChildren} are borrowed.
     *
     * @throws IOException if a child can't be started, or this sandbox is closed
     */
    public Child borrow() throws IOException, InterruptedException {
        borrowers.acquire();
        return lend();
    }

    /** As {@link #borrow()}; null if {@code maxChildren} stay borrowed for that long. */
    public @Nullable Child borrow(Duration patience) throws IOException, InterruptedException {
        return borrowers.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS) ? lend() : null;
    }

    private Child lend() throws IOException, InterruptedException {
        boolean borrowed = false;
        try {
            Child child = pool.borrowObject();
            child.whenClosed(() -> giveBack(child));
            borrowed = true;
            inBackground(this::fill);
            return child;
        } catch (NoSuchElementException | IllegalStateException e) {
            throw new IOException(
                    closed.get() ? "the sandbox is closed" : "no child can be started: " + e.getMessage(), e);
        } catch (IOException | InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) { // borrowObject declares it, and starting a child throws the kinds above
            throw new IOException(e.getMessage(), e);
        } finally {
            if (!borrowed) {
                borrowers.release();
            }
        }
    }

    /**
     * A blank child started just now, apart from the pool: for measuring what a start costs.
     *
     * @throws IOException if it can't be started, or this sandbox is closed
     */
    public Child startApart() throws IOException, InterruptedException {
        return factory.create();
    }

    /** The child is killed already. Telling the pool makes it start a successor, so it is told in the background. */
    private void giveBack(Child child) {
        borrowers.release();
        inBackground(() -> {
            try {
                pool.invalidateObject(child);
            } catch (Exception e) { // what it declares is the failure to start a successor, which fill repeats
                LOG.log(Level.DEBUG, "a child was not taken back by its pool", e);
            }
            fill();
        });
    }

    /** Blank children that idled long, or don't answer, go; one is there again afterwards. */
    private void tidy() {
        try {
            pool.evict();
        } catch (Exception e) { // the thread's boundary: it goes on
            if (!closed.get()) {
                LOG.log(Level.WARNING, "can't look after the spare children: " + e.getMessage());
            }
        }
        fill();
    }

    private void inBackground(Runnable work) {
        try {
            refill.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "closed: no spare child is needed");
        }
    }

    private void fill() {
        try {
            if (!closed.get()) {
                pool.preparePool();
            }
        } catch (Exception e) { // the thread's boundary: the next borrower tries again and is told
            if (!closed.get()) {
                LOG.log(Level.WARNING, "can't start a spare child: " + e.getMessage());
            }
        }
    }

    /** Kills all children and removes what they needed. Harmless when repeated. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            refill.shutdownNow();
            pool.close();
            resources.close();
        }
    }
}
