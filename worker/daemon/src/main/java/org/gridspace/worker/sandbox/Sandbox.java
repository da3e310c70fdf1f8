package org.gridspace.worker.sandbox;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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
import java.util.stream.Stream;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.gridspace.common.DaemonThreads;
import org.gridspace.policy.OwnerGrant;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.image.Jdk;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.jspecify.annotations.Nullable;

/**
 * Provides sandbox processes for tasks, at the strongest sandbox level that this machine supports. Thread-safe.
 *
 * <p>A pool keeps one spare process ready: it is started, restricted and warmed up, but has not loaded any job. A
 * borrowed process serves one job and is then killed. Its replacement is started in the background as soon as the
 * process is borrowed.
 */
public final class Sandbox implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Sandbox.class.getName());
    private static final Duration BORROW_TIMEOUT = Duration.ofMinutes(3);

    private final SandboxProfile profile;
    private final SandboxLevel level;
    private final int java;
    private final List<String> missing;
    private final Sizing sizing;
    private final SandboxCapacity capacity;
    private final SandboxResources resources;
    private final SandboxProcessFactory factory;
    private final ProcessKinds kinds;
    private final GenericObjectPool<SandboxProcess> pool;
    private final Semaphore borrowers;
    private volatile Runnable onMissingFile = () -> {};
    private final AtomicBoolean closed = new AtomicBoolean();
    private final ScheduledExecutorService refill =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("gridspace-sandbox-refill"));

    private Sandbox(ProcessKinds kinds, SandboxResources resources, Sizing sizing, SpareProcessTimeouts times)
            throws IOException {
        SandboxLevelDetector.DetectedLevel found = kinds.detected();
        this.kinds = kinds;
        this.profile = kinds.plain();
        this.level = found.plan().level();
        this.java = found.plan().java();
        this.missing = List.copyOf(found.missing());

        this.sizing = sizing;
        this.capacity = sizing.capacity();
        this.resources = resources;
        this.borrowers = new Semaphore(capacity.children());
        GenericObjectPoolConfig<SandboxProcess> config = new GenericObjectPoolConfig<>();
        config.setMaxTotal(capacity.total());
        config.setMaxIdle(capacity.total());
        config.setMinIdle(capacity.spares());
        config.setMaxWait(BORROW_TIMEOUT);
        config.setTestOnBorrow(true);
        config.setTestWhileIdle(true);
        config.setSoftMinEvictableIdleDuration(times.surplus());
        config.setMinEvictableIdleDuration(times.oldest());
        config.setNumTestsPerEvictionRun(-1);
        config.setJmxEnabled(false);
        this.factory = kinds.factory(kinds.ofSpares());
        SandboxProcess probed = found.probed();
        if (probed != null && capacity.spares() > 0) {
            factory.adopt(probed);
        } else if (probed != null) {
            probed.close();
        }
        this.pool = new GenericObjectPool<>(factory, config);
        long pause = times.check().toMillis();
        refill.scheduleWithFixedDelay(this::evictSpares, pause, pause, TimeUnit.MILLISECONDS);
    }

    /**
     * Reads the policy, probes which sandbox level this machine supports, and provides the first spare process.
     *
     * @throws PolicyProblem if the policy file is invalid or cannot be enforced at that level
     * @throws SandboxUnavailableException if the required level is not available, or the memory limit is too small for one
     *     process
     * @throws IOException if no sandbox process can be started
     */
    public static Sandbox open(SandboxConfig config) throws PolicyProblem, IOException {
        return open(SandboxProfile.read(config.policyFile()), config);
    }

    /** Opens a sandbox for a policy that has already been read. */
    public static Sandbox open(SandboxProfile profile, SandboxConfig config) throws PolicyProblem, IOException {
        return open(profile, config, SpareProcessTimeouts.STANDARD, null);
    }

    /** Opens a sandbox without a memory limit for a policy that has already been read. */
    public static Sandbox open(SandboxProfile profile, @Nullable SandboxLevel demanded, int maxChildren)
            throws PolicyProblem, IOException {
        SandboxConfig config = new SandboxConfig(Path.of(profile.source()), demanded, maxChildren);
        return open(profile, config, SpareProcessTimeouts.STANDARD, null);
    }

    /**
     * Opens a sandbox with all settings given explicitly.
     *
     * @param image the runtime image to start processes from, or null to locate one
     */
    static Sandbox open(
            SandboxProfile profile, SandboxConfig config, SpareProcessTimeouts times, @Nullable SandboxImage image)
            throws PolicyProblem, IOException {
        long sharedBytes = MachineMemory.sharedLimit(config.memory(), MachineMemory.total());
        return open(
                profile,
                config,
                times,
                image,
                DelegatedCgroup.claim(sharedBytes).orElse(null));
    }

    /** Opens a sandbox whose processes get control groups below the given one, if there is one. */
    static Sandbox open(
            SandboxProfile profile,
            SandboxConfig config,
            SpareProcessTimeouts times,
            @Nullable SandboxImage image,
            @Nullable DelegatedCgroup cgroup)
            throws PolicyProblem, IOException {
        var capacity = SandboxCapacity.of(
                config.slots(), config.maxChildren(), new KernelLimits(profile).memory(), config.memory());
        return open(
                profile,
                config.demanded(),
                times,
                image,
                SandboxResources.open(profile, null, config.keepsInputs(), config.priority(), cgroup),
                new Sizing(capacity, config.memory(), config.slots(), config.expectsOwner()));
    }

    /**
     * Opens a sandbox on another JDK of this machine. Its processes are borrowed instead of this sandbox's, so both
     * together may have as many as this sandbox allows. It keeps no spare process. The first use of a JDK takes a few
     * seconds.
     *
     * @param profile the same profile as this sandbox's
     * @param level the required sandbox level
     */
    public Sandbox openForJdk(SandboxProfile profile, SandboxLevel level, Jdk jdk) throws PolicyProblem, IOException {
        SandboxImage image = SandboxImage.of(jdk, SystemTools.isRoot());
        return open(
                profile,
                level,
                SpareProcessTimeouts.STANDARD,
                image,
                SandboxResources.open(
                        profile, resources.inputsOwner(), false, resources.priority(), resources.cgroup()),
                new Sizing(
                        new SandboxCapacity(capacity.children(), 0, capacity.childBytes()),
                        sizing.memory(),
                        sizing.slots(),
                        false));
    }

    /** The maximum number of processes, and the settings of {@link SandboxConfig} for their memory and the spare one. */
    private record Sizing(SandboxCapacity capacity, long memory, int slots, boolean expectsOwner) {}

    private static Sandbox open(
            SandboxProfile profile,
            @Nullable SandboxLevel demanded,
            SpareProcessTimeouts times,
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
            throw new IOException("interrupted while probing the sandbox", e);
        } catch (PolicyProblem | IOException | RuntimeException e) {
            throw e;
        } catch (Exception e) { // declared by preparePool; the expected types are caught above
            throw new IOException(e.getMessage(), e);
        } finally {
            undo.run();
        }
    }

    private static Sandbox started(
            SandboxProfile profile,
            @Nullable SandboxLevel demanded,
            SpareProcessTimeouts times,
            @Nullable SandboxImage given,
            SandboxResources resources,
            Sizing sizing)
            throws PolicyProblem, IOException, InterruptedException {
        Path folder = resources.folder().path();
        SandboxImage found = given == null ? SandboxImage.find(folder, SystemTools.isRoot()) : given;
        SandboxImage image = RuntimeImageStager.readable(found, folder);
        var allowance = new OwnerAllowance(
                profile,
                sizing.memory(),
                Math.min(sizing.slots(), sizing.capacity().children()));
        var kinds = new ProcessKinds(profile, allowance, sizing.expectsOwner(), demanded, image, resources);
        resources.folder().rememberFiles(image.childJar(), () -> {
            if (given == null && !Files.exists(found.childJar())) {
                SandboxImage.find(folder, SystemTools.isRoot()); // builds it again in the same place
            }
            RuntimeImageStager.readable(found, folder);
        });
        return new Sandbox(kinds, resources, sizing, times);
    }

    /** Returns the sandbox level at which the processes run. */
    public SandboxLevel level() {
        return level;
    }

    /** Returns whether tasks, or those of the worker's owner, can neither change the machine's files nor connect. */
    public boolean confines(boolean isOwn) {
        OwnerGrant owner = profile.owner();
        return level != SandboxLevel.PROCESS && (isOwn && owner != null ? owner.profile() : profile).confinesEffects();
    }

    /**
     * Returns whether the policy is enforced against a hostile task, within the limits of the sandbox level. That needs
     * OS isolation, and a policy that the operating system can enforce.
     */
    public boolean containsUntrusted() {
        return level.isolated() && profile.restrictionsBeyondIsolation().isEmpty();
    }

    /** Returns the feature version of the Java on which the processes run. */
    public int java() {
        return java;
    }

    /**
     * Returns what this machine lacks for a higher level, one line per item, including how to fix it. The list is empty
     * if nothing is missing.
     */
    public List<String> missing() {
        return missing;
    }

    /** Returns the directory for job inputs. Any sandbox process can read a file in it if it knows the file's name. */
    public Path inputs() {
        return resources.inputs();
    }

    /** Returns the directory in which to list the inputs that the next worker should get, or null if it gets none. */
    public @Nullable Path inputIndex() {
        PersistentInputs persistent = resources.persistentInputs();
        return persistent == null ? null : persistent.index();
    }

    /** Creates the sandbox's directory and its files again if another program has deleted them. Inputs are not restored. */
    public void restoreFiles() throws IOException {
        resources.restoreFiles();
    }

    /** Returns the path at which sandbox processes see a file in the input directory. */
    public Path pathInSandbox(Path input) {
        return resources.inputsPathInSandbox(level).resolve(inputs().relativize(input));
    }

    /** Returns a one-line, human-readable description of the level and of anything that is missing. */
    public String describe() {
        if (missing.isEmpty()) {
            return "sandbox level: " + level;
        }
        return "sandbox level: " + level + " (" + String.join("; ", missing) + ")";
    }

    /**
     * Returns how many processes may be borrowed at the same time. This is the requested number, reduced if necessary
     * to the number that fit into the memory limit at their maximum size.
     */
    public int maxProcesses() {
        return capacity.children();
    }

    /** Returns the maximum memory of one process in bytes: heap, direct memory, stacks and JVM overhead. */
    public long processBytes() {
        return capacity.childBytes();
    }

    /** Sets an action that runs whenever a task fails because it cannot find a file. */
    public void onMissingFile(Runnable action) {
        onMissingFile = action;
    }

    private void noteException(TaskReply.Threw threw) {
        if (Stream.of(FileNotFoundException.class, NoSuchFileException.class)
                .anyMatch(type -> threw.stackTrace().contains(type.getName()))) {
            onMissingFile.run();
        }
    }

    /** Sets whether spare processes are kept ready. If not, the existing spares are stopped. */
    public void keepSpares(boolean are) {
        pool.setMaxIdle(are ? capacity.total() : 0); // otherwise each closed process is replaced
        pool.setMinIdle(are ? capacity.spares() : 0);
        inBackground(are ? this::fill : pool::clear);
    }

    /** Returns the number of spare processes that are ready. */
    int spares() {
        return pool.getNumIdle();
    }

    /** Returns the process that cleans up this sandbox if the worker is killed. */
    CleanupProcess cleanupProcess() {
        return resources.cleanupProcess();
    }

    /**
     * Borrows an unused, warmed-up process for one job. Blocks while {@code maxChildren} processes are borrowed.
     *
     * @throws IOException if a process cannot be started or this sandbox is closed
     */
    public SandboxProcess borrow() throws IOException, InterruptedException {
        borrowers.acquire();
        return lend(List.of(), profile);
    }

    /** Like {@link #borrow()}, but returns null if no process becomes available within the timeout. */
    public @Nullable SandboxProcess borrow(Duration timeout) throws IOException, InterruptedException {
        return borrow(timeout, List.of());
    }

    /**
     * Like {@link #borrow(Duration)}, for a job that may ask for JVM options. If the spare processes lack any of them,
     * a new process is started.
     *
     * @param requested the job's options, which are untrusted
     */
    public @Nullable SandboxProcess borrow(Duration timeout, List<String> requested)
            throws IOException, InterruptedException {
        return borrow(timeout, requested, profile);
    }

    /**
     * Like {@link #borrow(Duration, List)}, for tasks that are proven to come from the worker's owner.
     *
     * @param needs what the job asks for
     */
    public @Nullable SandboxProcess borrowForOwner(Duration timeout, List<String> requested, OwnerAllowance.Needs needs)
            throws IOException, InterruptedException {
        return borrow(timeout, requested, kinds.allowance().profileFor(needs));
    }

    /** Returns the memory that the tasks of the worker's owner get. */
    public OwnerAllowance ownerAllowance() {
        return kinds.allowance();
    }

    private @Nullable SandboxProcess borrow(Duration timeout, List<String> requested, SandboxProfile kind)
            throws IOException, InterruptedException {
        return borrowers.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS) ? lend(requested, kind) : null;
    }

    private SandboxProcess lend(List<String> requested, SandboxProfile kind) throws IOException, InterruptedException {
        if (kind.equals(kinds.ofSpares()) && factory.fitsSpares(requested)) {
            return lend();
        }
        boolean borrowed = false;
        try {
            if (closed.get()) {
                throw new IOException("the sandbox is closed");
            }
            SandboxProcess sandboxProcess = kinds.factory(kind).startFor(requested);
            sandboxProcess.whenClosed(borrowers::release);
            sandboxProcess.onException(this::noteException);
            borrowed = true;
            return sandboxProcess;
        } finally {
            if (!borrowed) {
                borrowers.release();
            }
        }
    }

    private SandboxProcess lend() throws IOException, InterruptedException {
        boolean borrowed = false;
        try {
            SandboxProcess sandboxProcess = pool.borrowObject();
            sandboxProcess.whenClosed(() -> giveBack(sandboxProcess));
            sandboxProcess.onException(this::noteException);
            borrowed = true;
            inBackground(this::fill);
            return sandboxProcess;
        } catch (NoSuchElementException | IllegalStateException e) {
            throw new IOException(
                    closed.get() ? "the sandbox is closed" : "cannot provide a sandbox process: " + e.getMessage(), e);
        } catch (IOException | InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) { // declared by borrowObject; the expected types are caught above
            throw new IOException(e.getMessage(), e);
        } finally {
            if (!borrowed) {
                borrowers.release();
            }
        }
    }

    /**
     * Starts an unused process outside the pool, for measuring the startup cost.
     *
     * @throws IOException if the process cannot be started or this sandbox is closed
     */
    public SandboxProcess startUnpooled() throws IOException, InterruptedException {
        return factory.create();
    }

    /**
     * Removes a process that has already been killed from the pool. This runs in the background because the pool then
     * starts a replacement.
     */
    private void giveBack(SandboxProcess sandboxProcess) {
        borrowers.release();
        inBackground(() -> {
            try {
                pool.invalidateObject(sandboxProcess);
            } catch (Exception e) { // failure to start a replacement; fill() retries
                LOG.log(Level.DEBUG, "Cannot remove a closed sandbox process from the pool or replace it", e);
            }
            fill();
        });
    }

    /** Evicts spare processes that have been idle too long or do not respond, then refills the pool. */
    private void evictSpares() {
        try {
            pool.evict();
        } catch (Exception e) { // keep the periodic task running
            if (!closed.get()) {
                LOG.log(Level.WARNING, "Cannot check the spare sandbox processes: " + e.getMessage());
            }
        }
        fill();
    }

    private void inBackground(Runnable work) {
        try {
            refill.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.log(Level.TRACE, "Not checking the spare sandbox processes, because the sandbox is closed");
        }
    }

    private void fill() {
        try {
            if (!closed.get()) {
                pool.preparePool();
            }
        } catch (Exception e) { // the next borrower retries and gets the exception
            if (!closed.get()) {
                LOG.log(Level.WARNING, "Cannot start a spare sandbox process: " + e.getMessage());
            }
        }
    }

    /** Kills all sandbox processes and deletes their files. Idempotent. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            refill.shutdownNow();
            pool.close();
            resources.close();
        }
    }
}
