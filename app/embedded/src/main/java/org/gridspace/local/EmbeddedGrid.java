package org.gridspace.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClients;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.HostedGrid;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.LocalOptions;
import org.gridspace.grid.Workers;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.grid.submit.MasterWarmUp;
import org.gridspace.job.OwnerSecret;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.local.console.LocalConsole;
import org.gridspace.local.inprocess.ForwardingGrid;
import org.gridspace.local.launch.LaunchedWorkers;
import org.gridspace.local.registry.LocalGridRecord;
import org.gridspace.local.registry.LocalGridRegistry;
import org.gridspace.local.worker.GridWorkers;
import org.gridspace.local.worker.OnDemandWorkers;
import org.gridspace.local.worker.SupervisedWorker;
import org.gridspace.local.worker.TemporaryJarCopies;
import org.gridspace.local.worker.WorkerClassArchive;
import org.gridspace.local.worker.WorkerClassPath;
import org.gridspace.local.worker.WorkerCommandLine;
import org.gridspace.server.host.PrivateHost;
import org.gridspace.server.net.SpaceServer;
import org.jspecify.annotations.Nullable;

/**
 * A complete grid owned by this process. The space runs in this process, and the tasks in one worker process, or in
 * {@linkplain #launch launched} ones. Each slot of a worker uses a separate sandbox process.
 *
 * <p>The grid is bound to the loopback interface, and admits only the Unix user of this process. It has no tracker until {@link #uri} or {@link #network} is called.
 * Commands such as {@code gridspace jobs} find it through the {@link LocalGridRegistry}.
 * With a space on disk, the worker process starts with the first executor. If it dies, it is replaced. Closing the grid stops all of its parts, except that a {@link LocalConsole}
 * may keep the space. The worker process also exits when this process exits, for whatever reason.
 *
 * <p>Thread-safe.
 */
public final class EmbeddedGrid extends ForwardingGrid {
    private static final Logger LOG = System.getLogger(EmbeddedGrid.class.getName());

    private final Identity identity;
    private final List<AutoCloseable> files;
    private final GridWorkers worker;
    private final PrivateHost host;
    private final SpaceAddress address;
    private final HostedGrid grid;
    private final LocalConsole console;
    private final Runnable unregister;
    private final Object trackerLock = new Object();
    private @Nullable OnDemandTracker tracker; // guarded by trackerLock, as is the next field
    private boolean closed;

    private EmbeddedGrid(
            Identity identity, GridWorkers worker, OpenSpace open, LocalConsole console, List<AutoCloseable> files) {
        super(open.grid());
        this.identity = identity;
        this.worker = worker;
        this.host = open.host();
        this.address = host.server().address();
        this.grid = open.grid();
        this.console = console;
        this.files = files;
        this.unregister =
                LocalGridRegistry.ofThisUser().register(() -> LocalGridRecord.of(address, identity, worker.members()));
    }

    /**
     * Starts an embedded grid. Tasks can be submitted as soon as this method returns, although the workers may still be
     * starting. If no worker can run on this machine, tasks fail with a {@link GridUnavailable} that gives the reason.
     *
     * @param workers the number of tasks that run at a time, at least 1
     * @throws GridUnavailable if the grid cannot be started
     */
    public static EmbeddedGrid start(int workers) {
        return start(LocalOptions.builder().workers(workers).build());
    }

    /**
     * Starts an embedded grid like {@link #start(int)}, with options for the workers and their tasks.
     *
     * @throws GridUnavailable if the grid cannot be started
     * @throws IllegalArgumentException if the options name a path that tasks cannot be given
     */
    public static EmbeddedGrid start(LocalOptions wanted) {
        LocalConsole console = LocalConsole.ifRequested(wanted.consolePort());
        Identity identity = ProcessCredentials.forNetwork(false);
        try (var started = new StartupRollback()) {
            TaskDiagnostics diagnostics = started.register(new TaskDiagnostics());
            LocalOptions options = diagnostics.prepare(CommandLineAccess.addTo(wanted));
            // The space, the worker process and the master's own code each take a while to load, so they do it in
            // parallel.
            CompletableFuture<PrivateHost> space =
                    startSpace(identity, UUID.randomUUID(), options.data(), options.openTimeout(), started);
            TemporaryJarCopies jars = started.register(new TemporaryJarCopies());
            OwnerSecret secret = OwnerSecret.loadOrGenerate(identity);
            GridWorkers worker = started.register(
                    options.data() == null
                            ? startWorker(options, jars, secret)
                            : new OnDemandWorkers(() -> startWorker(options, jars, secret)));
            return new EmbeddedGrid(
                    identity,
                    worker,
                    open(space, identity, secret, worker, console, started),
                    console,
                    List.of(diagnostics, jars));
        } catch (IOException | CompletionException e) {
            throw cannotStart(e);
        }
    }

    private static GridWorkers startWorker(LocalOptions options, TemporaryJarCopies jars, OwnerSecret secret)
            throws IOException {
        List<Path> classPath = WorkerClassPath.find(jars);
        WorkerClassArchive archive =
                jars.isEmpty() ? WorkerClassArchive.of(classPath).orElse(null) : null;
        var worker = new SupervisedWorker(WorkerCommandLine.of(options, classPath), secret, archive);
        worker.start();
        return worker;
    }

    /**
     * Starts an embedded grid whose workers run on other machines. It never uses this user's credentials or lasting secret there.
     *
     * @throws GridUnavailable if the grid cannot be started
     */
    public static EmbeddedGrid launch(List<Workers> groups) {
        LocalConsole console = LocalConsole.ifRequested(ConsoleProvider.NO_PORT);
        Identity identity = Identity.ANONYMOUS;
        try (var started = new StartupRollback()) {
            OwnerSecret secret = OwnerSecret.loadOrGenerate(identity);
            UUID id = secret.newLaunchId();
            CompletableFuture<PrivateHost> space = startSpace(identity, id, null, Duration.ZERO, started);
            GridWorkers workers = started.register(LaunchedWorkers.start(
                    groups.stream()
                            .map(Workers::settings)
                            .map(CommandLineAccess::addTo)
                            .toList(),
                    id,
                    secret.forLaunch(id).orElseThrow()));
            AutoCloseable exitAction = started.register(closeAtExit(workers));
            return new EmbeddedGrid(
                    identity,
                    workers,
                    open(space, identity, secret, workers, console, started),
                    console,
                    List.of(exitAction));
        } catch (IOException | CompletionException e) {
            throw cannotStart(e);
        }
    }

    /** Ctrl-C also ends the commands that launch the workers, which must then be neither reported nor replaced. */
    private static AutoCloseable closeAtExit(GridWorkers workers) {
        Supplier<CompletableFuture<?>> action = () -> {
            workers.close();
            return CompletableFuture.completedFuture(null);
        };
        SpaceClients.addExitAction(action);
        return () -> SpaceClients.removeExitAction(action);
    }

    /** A space, and this program's connection to it. */
    private record OpenSpace(PrivateHost host, HostedGrid grid) {}

    /** Connects the workers, this program and the console to the space, which completes the start. */
    private static OpenSpace open(
            CompletableFuture<PrivateHost> starting,
            Identity identity,
            OwnerSecret secret,
            GridWorkers workers,
            LocalConsole console,
            StartupRollback started) {
        MasterWarmUp.start();
        PrivateHost host = starting.join();
        SpaceServer space = host.server();
        workers.serve(space);
        HostedGrid grid = started.register(
                HostedGrid.withWorkers(new RemoteSpace(space.address(), null, identity), secret, workers::members));
        console.open(space.address(), identity, workers::members);
        started.commit();
        workers.ready().exceptionally(failure -> {
            grid.breakOff(noWorker(failure));
            return null;
        });
        return new OpenSpace(host, grid);
    }

    private static GridUnavailable cannotStart(Exception failure) {
        Throwable cause = unwrapped(failure);
        String reason = cause instanceof AccessDeniedException ? ": permission denied" : "";
        return new GridUnavailable("cannot start the embedded grid: " + cause.getMessage() + reason, cause);
    }

    private static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    /**
     * Starts the space on another thread, unless it may wait for its folder. The caller's interrupt must end that wait.
     *
     * @param id the ID of a space in memory; one on disk has its own
     */
    private static CompletableFuture<PrivateHost> startSpace(
            Identity identity, UUID id, @Nullable Path data, Duration openTimeout, StartupRollback started) {
        CompletableFuture<PrivateHost> starting = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return data == null
                                ? PrivateHost.inMemory(identity, id)
                                : PrivateHost.onDisk(identity, data, openTimeout);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                openTimeout.isZero() ? task -> DaemonThreads.start("gridspace-local-start", task) : Runnable::run);
        AutoCloseable stop = () -> starting.thenAccept(PrivateHost::close);
        started.register(stop);
        return starting;
    }

    @Override
    public GridExecutor executor(String job, JobOptions options) {
        worker.require();
        return super.executor(job, options);
    }

    /**
     * Returns the address that this user's other programs on this machine can pass to {@link Grid#connect}.
     *
     * @throws GridUnavailable if the grid's tracker, which the first call starts, cannot be started
     */
    public String uri() {
        return "jini://" + trackerAddress() + "/" + PrivateHost.NAME;
    }

    /**
     * Returns network settings that contain only this grid's tracker, for tools that inspect the grid.
     *
     * @throws GridUnavailable if the tracker, which the first call starts, cannot be started
     */
    public GridNetwork network() {
        return GridNetwork.loopback(identity, trackerAddress());
    }

    private TrackerAddress trackerAddress() {
        synchronized (trackerLock) {
            if (tracker == null) {
                tracker = startTracker();
            }
            return tracker.address();
        }
    }

    private OnDemandTracker startTracker() {
        if (closed) {
            throw new GridUnavailable("the embedded grid is closed; start a new one");
        }
        try {
            OnDemandTracker started = OnDemandTracker.start(host, identity.asPrivate());
            Runnable listWorker = () -> {
                synchronized (trackerLock) {
                    started.list(worker.members());
                }
            };
            worker.onChange(listWorker);
            listWorker.run();
            started.awaitRegistered();
            return started;
        } catch (IOException e) {
            throw new GridUnavailable("cannot start the tracker of the embedded grid: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the worker processes that are currently running: the one process that holds all slots, or none between
     * its death and its replacement.
     */
    public List<ProcessHandle> workers() {
        return worker.processes();
    }

    /** Returns the worker's description, such as its sandbox level, or empty while it is starting or being replaced. */
    public Optional<MemberInfo> workerInfo() {
        return worker.members().stream().findFirst();
    }

    /** Returns why the space cannot be stored at present, or null if it is open. */
    public @Nullable Exception storageFailure() {
        return host.failure();
    }

    /** Returns the descriptions of all running workers. */
    public List<MemberInfo> members() {
        return worker.members();
    }

    /**
     * Returns a future that completes when a worker is ready, or fails with {@link GridUnavailable} if
     * no worker can run on this machine. Jobs can be submitted before it completes. Starts the worker if necessary.
     */
    public CompletableFuture<Void> ready() {
        worker.require();
        return worker.ready().handle((line, failure) -> {
            if (failure != null) {
                throw noWorker(failure);
            }
            return null;
        });
    }

    private static GridUnavailable noWorker(Throwable failure) {
        Throwable cause = unwrapped(failure);
        return new GridUnavailable(String.valueOf(cause.getMessage()), cause);
    }

    @Override
    public void close() {
        if (host.isDurable()) { // or the running handlers would run again after the next start
            SpaceClients.drain(SpaceClients.consumersOf(address.spaceId()));
        }
        try {
            grid.close();
        } finally {
            stopServices();
        }
    }

    private void stopServices() {
        worker.close();
        grid.forgetSpace();
        synchronized (trackerLock) {
            closed = true;
        }
        console.closeWith(this::stopSpace);
        for (AutoCloseable each : files) {
            try {
                each.close();
            } catch (Exception e) {
                LOG.log(
                        each instanceof TaskDiagnostics ? Level.WARNING : Level.DEBUG,
                        "Cannot move or delete the grid's temporary files: " + e);
            }
        }
    }

    private void stopSpace() {
        unregister.run();
        endSession();
        host.close();
        synchronized (trackerLock) {
            if (tracker != null) {
                tracker.close();
            }
        }
    }

    /** Closes the session that this process's proxies share, which would otherwise report that its space is gone. */
    private void endSession() {
        try {
            SpaceClients.shared(address, identity).close();
        } catch (IOException e) {
            LOG.log(
                    Level.DEBUG,
                    "the embedded grid is stopping without an open connection to its space; nothing needs to be disconnected",
                    e);
        }
    }
}
