package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.DefaultAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.grid.LocalOptions;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.gridspace.job.OwnerSecret;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.Sockets;
import org.gridspace.local.worker.LocalTaskPolicy;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.vocabulary.Timeout;
import org.gridspace.worker.MachineSharingSettings;
import org.gridspace.worker.ParentProtocol;
import org.gridspace.worker.ProgramWorker;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerLogFormatter;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.WorkerStats;
import org.gridspace.worker.idle.RunConditions;
import org.jspecify.annotations.Nullable;

/**
 * Runs a launched worker, whose standard input and output are a {@link Tunnel} to its program. The first line in the tunnel has the settings,
 * so that no secret is in the command line. The process exits at the end of its input, or when the program is silent.
 */
public final class LaunchedWorkerMain {
    /** From the program: finish the running tasks, and exit. From the worker: it does that of its own accord. */
    static final String RETIRE = "RETIRE";

    /** From the program: return the running tasks, and exit. */
    static final String EXIT = "EXIT";

    /** From the worker: it has no task. The first such line also says that it is ready. */
    static final String IDLE = "IDLE";

    static final String BUSY = "BUSY";
    static final String FAILED = "FAILED ";

    /** The exit code of a worker that has lost its program. */
    static final int ABANDONED = 3;

    private static final long CHECK_MILLIS = 500;
    private static final long MAX_RETIREMENT_MILLIS = 60_000;
    private static final long EXIT_BEFORE_END_MILLIS = 3_000;
    private static final long MAX_EXIT_MILLIS = 5_000;
    private static final String MISSING_FILE =
            "a task has not found a file on this worker's machine. To send one from the program's machine, pass it to the task as a GridFile";
    private static final int BACKLOG = 128;

    private final Tunnel tunnel;
    private final SlurmAllocation allocation;
    private final CompletableFuture<LaunchSettings> settings = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("gridspace-launched-worker"));
    private volatile @Nullable WorkerNode node;
    private boolean isRetiring; // confined to the timer, as are the next two fields
    private long finishedTasks;
    private String state = "";

    private LaunchedWorkerMain(Tunnel tunnel, SlurmAllocation allocation) {
        this.tunnel = tunnel;
        this.allocation = allocation;
    }

    /** Runs the worker. The arguments are the marker of the {@link Shell}, and what {@code squeue} says about its allocation. */
    @SuppressWarnings(
            "checkstyle:RegexpSinglelineJava") // this process reports to its program through its standard streams
    public static void main(String[] args) throws IOException, InterruptedException {
        var out = new FileOutputStream(FileDescriptor.out);
        System.setOut(System.err);
        System.setProperty(ProcessCredentials.PROPERTY, "none"); // the machine may also be a member of a standing grid
        out.write(("\n" + args[0] + WorkerInstaller.TUNNEL + "\n").getBytes(UTF_8));
        new LaunchedWorkerMain(Tunnel.open(System.in, out), SlurmAllocation.of(System.getenv(), args[1])).run();
    }

    private void run() throws InterruptedException {
        DaemonThreads.start("gridspace-tunnel", this::readTunnel);
        timer.scheduleWithFixedDelay(this::check, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        long leftMillis = allocation.leftMillis();
        if (leftMillis > 0) {
            timer.schedule(
                    this::retire, leftMillis - Math.min(MAX_RETIREMENT_MILLIS, leftMillis / 5), TimeUnit.MILLISECONDS);
            timer.schedule(this::endAllocation, leftMillis - EXIT_BEFORE_END_MILLIS, TimeUnit.MILLISECONDS);
        }
        try {
            WorkerNode started = start(settings.join());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(started), "gridspace-worker-end"));
            node = started;
            timer.execute(this::check);
        } catch (IOException | PolicyProblem | RuntimeException e) {
            tunnel.sendLineNow(FAILED + (e.getMessage() == null ? e : e.getMessage()));
            System.exit(1);
        }
        Thread.currentThread().join();
    }

    private void readTunnel() {
        try {
            tunnel.run(this::onLine, Socket::new);
        } catch (IOException e) {
            // The program is gone, as at the end of the input.
        }
        exit(ABANDONED);
    }

    private void onLine(String line) {
        switch (line) {
            case RETIRE -> timer.execute(this::retire);
            case EXIT -> exit(0);
            default -> settings.complete(LaunchSettings.decode(line));
        }
    }

    private WorkerNode start(LaunchSettings given) throws IOException, PolicyProblem {
        given.list(Key.PROPERTIES).stream()
                .map(property -> property.split("=", 2))
                .forEach(property -> System.setProperty(property[0], property[1]));
        WorkerLogFormatter.setUp();
        var access = LocalTaskPolicy.sharingMemory(accessOptions(given));
        access.rootNotice().ifPresent(text -> tunnel.sendLine(ParentProtocol.NOTICE + text));
        WorkerConfig config = WorkerConfig.of(GridNetwork.loopback(Identity.ANONYMOUS), PolicyLocator.standard());
        long cores = allocation.cores() > 0 ? Math.min(WorkerConfig.MAX_SLOTS, allocation.cores()) : config.slots();
        long memory = given.number(Key.MEMORY, allocation.memoryBytes() / 4 * 3);
        config = config.withSlots((int) given.number(Key.SLOTS, cores));
        config = (memory > 0 ? config.withMemory(memory) : config.withMemoryForAllSlots())
                .withRights(
                        given.text(Key.POLICY).orElseGet(access::policy),
                        given.text(Key.POLICY).isPresent() || access.hasGrants())
                .withLending(
                        new MachineSharingSettings(Map.of(), Set.copyOf(given.list(Key.LABELS)), RunConditions.ALWAYS))
                .forOneProgram(OwnerSecret.decode(given.text(Key.SECRET).orElseThrow()))
                .withConfinement(access.confinement());
        var space = new SpaceAddress(
                GridNetwork.LOOPBACK,
                listen(),
                UUID.fromString(given.text(Key.SPACE).orElseThrow()),
                "local");
        return new ProgramWorker(
                        tunnel::sendLine,
                        CompletableFuture.completedFuture(new RemoteSpace(space, null, Identity.ANONYMOUS)),
                        true)
                .start(config, peers(given), access.missingFileNotice().orElse(MISSING_FILE));
    }

    private static LocalOptions accessOptions(LaunchSettings given) {
        LocalOptions.Builder options = LocalOptions.builder();
        given.list(Key.READ).forEach(path -> options.read(Path.of(path)));
        given.list(Key.WRITE).forEach(path -> options.write(Path.of(path)));
        given.list(Key.NETWORK).forEach(options::network);
        given.text(Key.PROGRAMS).ifPresent(yes -> options.programs());
        given.text(Key.UNCONFINED).ifPresent(yes -> options.unconfined());
        return options.build();
    }

    /** Opens the port that stands for the space. Like the space's own port, it admits only this user. */
    private int listen() throws IOException {
        var port = new ServerSocket(0, BACKLOG, InetAddress.getByName(GridNetwork.LOOPBACK));
        Identity user = Identity.ANONYMOUS.asPrivate();
        DaemonThreads.start(
                "gridspace-tunnel-port",
                () -> Sockets.acceptAll(port, socket -> {
                    if (user.excludes(socket.getLocalSocketAddress(), socket.getRemoteSocketAddress())) {
                        Sockets.closeQuietly(socket);
                    } else {
                        tunnel.forward(socket);
                    }
                }));
        return port.getLocalPort();
    }

    private static @Nullable GridNetwork peers(LaunchSettings given) throws IOException {
        Optional<String> address = given.has(Key.CREDENTIALS) ? DefaultAddress.find() : Optional.empty();
        return address.isEmpty()
                ? null
                : new GridNetwork(
                        List.of(), List.of(), address.get(), false, PeerCredentials.load(given.list(Key.CREDENTIALS)));
    }

    private void check() {
        if (tunnel.silentMillis() > 2 * Timeout.LAUNCH_SILENCE.millis()) {
            tunnel.close();
            exit(ABANDONED);
        }
        WorkerNode running = node;
        if (running == null) {
            return;
        }
        WorkerStats stats = running.stats();
        long finished = stats.done() + stats.failed() + stats.cancelled();
        String now = stats.inHand() > 0 || finished != finishedTasks ? BUSY : IDLE;
        finishedTasks = finished;
        if (isRetiring) {
            running.retire();
        }
        if (isRetiring && now.equals(IDLE)) {
            exit(0);
        } else if (!now.equals(state)) {
            state = now;
            tunnel.sendLine(now);
        }
    }

    private void retire() {
        isRetiring = true;
        tunnel.sendLine(RETIRE);
        check();
    }

    /** Returns the tasks before Slurm kills their processes, which would count as their failure. */
    private void endAllocation() {
        if (state.equals(BUSY)) {
            tunnel.sendLine(ParentProtocol.NOTICE
                    + "An allocation has ended before its tasks, which start again on another worker."
                    + " If one task takes longer than an allocation, raise Slurm's time limit with -t");
        }
        exit(0);
    }

    /** Exits on another thread, because the worker needs the tunnel to return its tasks. */
    private void exit(int code) {
        if (exitCode.complete(code)) {
            DaemonThreads.start("gridspace-exit", () -> System.exit(code));
        }
    }

    /** Runs when the process exits, also after a signal. The tunnel may be gone, so the worker gets only a few seconds. */
    private void close(WorkerNode running) {
        timer.schedule(() -> Runtime.getRuntime().halt(exitCode.getNow(1)), MAX_EXIT_MILLIS, TimeUnit.MILLISECONDS);
        running.close();
    }
}
