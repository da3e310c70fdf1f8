package org.gridspace.cli.node;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Starts, restarts and stops a machine's services so that they match the node's settings. Checks every second whether the
 * settings file has changed or the address is gone, and the credentials, route and services every ten seconds. If new settings are invalid, the error is
 * logged and the previous settings stay in effect. Thread-safe.
 */
public final class Node implements AutoCloseable {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(Node.class.getName());
    private static final long POLL_MILLIS = 1_000;
    private static final long FULL_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long SETTLED_NANOS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final long DRAIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * The largest heap for which a collection is forced when idle. Collecting a larger heap would pause the space for
     * too long.
     */
    private static final long MAX_HEAP_FOR_IDLE_GC = 512 << 20;

    private static final Duration ADDITIONAL_GRID_TIMEOUT = Duration.ofSeconds(30);

    private final NodeFiles files;
    private final Settings settings;
    private final List<String> command;
    private final NodeAdminChannel control;
    private final Map<NodeFiles, SupervisedService<AdditionalGridProcess>> additionalGrids = new ConcurrentHashMap<>();
    private final Object overridesLock = new Object();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile NodeServices services;
    private volatile NodeOverrides overrides; // written only while holding the lock for overrides
    private volatile String problem = "";
    private volatile boolean isReady;
    private volatile @Nullable FailureReport failure;
    private volatile NodeConfig plan; // written only while holding the lock of this
    private String settingsStamp; // this and all following fields are guarded by this
    private String seenStamp = "";
    private long seenNanos = System.nanoTime();
    private String keysStamp;
    private long addressNanos = System.nanoTime();
    private long lastDone = -1;
    private long doneAtLastGc = -1;

    /** Supplies the node's configuration. */
    public interface Settings {
        /** Returns the settings file, which need not exist. */
        Path file();

        /**
         * Reads the current configuration.
         *
         * @throws CommandFailedException if the settings are invalid; the message names the line
         */
        NodeConfig read() throws IOException;
    }

    /**
     * Creates a node that accepts admin commands immediately; {@link #reconcile} starts its services.
     *
     * @param files the node's files, which this process must have locked
     * @param command the command that starts the node for an additional grid
     */
    public Node(NodeFiles files, Settings settings, List<String> command) throws IOException {
        this.files = files;
        this.settings = settings;
        this.command = List.copyOf(command);
        settingsStamp = stamp(settings.file());
        plan = settings.read();
        NodeLog.configure(files.log(), plan.logBytes());
        overrides = files.overrides();
        keysStamp = keysStamp();
        services = new NodeServices(files.home(), plan, ProcessCredentials.forNetwork(plan.insecureNetwork()));
        services.pause(overrides.isPaused());
        control = new NodeAdminChannel(files, this::handleCommand);
    }

    /** Returns a string that changes whenever the file changes. */
    static String stamp(Path file) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the stamp of the private key file, which does not change when the certificate is renewed. */
    private static String keysStamp() {
        return ProcessCredentials.folder()
                .filter(CredentialsDirectory::hasCredentials)
                .map(folder -> stamp(folder.path().resolve(CredentialsDirectory.KEY)))
                .orElse("");
    }

    /** Returns the node's name and the address at which members reach it. */
    public String describe() {
        return services.name() + " " + services.place();
    }

    /**
     * Checks for changes every second until the node is closed.
     *
     * @throws CommandFailedException if the node stopped because its new credentials or address cannot be used
     */
    public void run() throws InterruptedException {
        while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            if (isDue()) {
                reconcile();
            }
        }
        FailureReport why = failure;
        if (why != null) {
            throw new CommandFailedException(why.exitCode(), why.line());
        }
    }

    /** Returns whether the periodic check is due, or the settings file or address has changed. This test is cheap. */
    private synchronized boolean isDue() {
        return System.nanoTime() - addressNanos > FULL_CHECK_NANOS
                || !stamp(settings.file()).equals(settingsStamp)
                || hasNewAddress();
    }

    /** Returns whether the node lacks its address and another one is available. */
    private boolean hasNewAddress() {
        try {
            return services.lacksAddress() && services.hasMoved(plan);
        } catch (IOException e) {
            return false; // the periodic check reports the error
        }
    }

    /**
     * Forces one garbage collection after each period of work, because an idle JVM does not collect and so never
     * returns memory.
     */
    private void releaseIdleMemory() {
        long done = services.completedTasks();
        if (done == lastDone && done != doneAtLastGc && services.isEmpty()) {
            doneAtLastGc = done;
            if (Runtime.getRuntime().totalMemory() <= MAX_HEAP_FOR_IDLE_GC) {
                System.gc();
            }
        }
        lastDone = done;
    }

    /** Applies any changes now, and returns when each service either matches the settings or has failed to start. */
    public synchronized void reconcile() {
        if (closed.getCount() == 0) {
            return;
        }
        try {
            applyChanges();
        } catch (IOException | RuntimeException e) {
            if (failure != null) {
                return;
            }
            reportProblem(FailureReport.of(e).line() + "; the node keeps its previous configuration");
        }
        try {
            services.reconcile(plan, overrides);
            reconcileAdditionalGrids();
            releaseIdleMemory();
        } catch (IOException | RuntimeException e) {
            reportProblem(FailureReport.of(e).line());
        }
        isReady = true;
    }

    private void reportProblem(String what) {
        if (!what.equals(problem)) {
            problem = what;
            LOG.log(Level.ERROR, what);
        }
    }

    private void applyChanges() throws IOException {
        String keysNow = keysStamp();
        String settingsNow = stamp(settings.file());
        boolean isDue = System.nanoTime() - addressNanos > FULL_CHECK_NANOS;
        addressNanos = isDue ? System.nanoTime() : addressNanos;
        boolean areKeysNew = !keysNow.equals(keysStamp);
        boolean isSettled = isSettled(settingsNow);
        boolean areSettingsNew = isSettled && !settingsNow.equals(settingsStamp);
        keysStamp = keysNow;
        settingsStamp = isSettled ? settingsNow : settingsStamp;
        if (areKeysNew || (isDue || services.lacksAddress()) && services.hasMoved(plan)) {
            restartServices(plan);
        }
        if (areSettingsNew || isSettled && isDue && !problem.isEmpty()) {
            applySettings(settings.read());
            LOG.log(Level.INFO, "Reloaded " + settings.file());
            problem = "";
        }
    }

    /**
     * Returns whether the file has been unchanged for a short time. While an editor saves it, the file can be briefly
     * missing or empty.
     */
    private boolean isSettled(String stamp) {
        if (!stamp.equals(seenStamp)) {
            seenStamp = stamp;
            seenNanos = System.nanoTime();
        }
        return System.nanoTime() - seenNanos >= SETTLED_NANOS;
    }

    private void applySettings(NodeConfig next) throws IOException {
        if (next.insecureNetwork() != plan.insecureNetwork()) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    settings.file() + ": a change of insecure-network takes effect only after the node is restarted");
        } else if (discardsSpace(next)) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    settings.file() + ": the change would discard the space, which is only in memory; restart the node"
                            + " to apply it, after a backup if you need the entries");
        } else if (!Objects.equals(next.host(), plan.host())) {
            String host = next.host();
            GridNetwork.requireAllowed(host == null ? GridNetwork.LOOPBACK : host, next.insecureNetwork());
            services.updateDiscovery(next);
            restartServices(next);
        } else {
            services.updateDiscovery(next);
        }
        NodeLog.configure(files.log(), next.logBytes());
        plan = next;
    }

    private boolean discardsSpace(NodeConfig next) {
        NodeConfig.SpaceSettings hosting = plan.hosting();
        return hosting != null
                && hosting.storage() == null
                && services.hasSpace()
                && !(hosting.equals(next.hosting()) && Objects.equals(next.host(), plan.host()));
    }

    /**
     * Restarts the services with new credentials or at a new address. If that fails, the process exits with the reason,
     * because the old services are already stopped.
     */
    private void restartServices(NodeConfig next) throws IOException {
        services.close();
        ProcessCredentials.reset();
        try {
            NodeServices fresh = newServices(next);
            synchronized (overridesLock) {
                fresh.pause(overrides.isPaused());
                services = fresh;
            }
        } catch (IOException | RuntimeException e) {
            failure = FailureReport.of(e);
            closed.countDown();
            throw e;
        }
        LOG.log(Level.INFO, "Restarting the node's services as " + describe());
    }

    private NodeServices newServices(NodeConfig next) throws IOException {
        Identity identity = ProcessCredentials.forNetwork(next.insecureNetwork());
        try {
            return new NodeServices(files.home(), next, identity);
        } catch (IllegalArgumentException e) { // the address may have changed again since it was determined
            return new NodeServices(files.home(), next, identity);
        }
    }

    private void reconcileAdditionalGrids() throws IOException {
        List<NodeFiles> grids = files.grids();
        for (NodeFiles grid : grids) {
            additionalGrids
                    .computeIfAbsent(
                            grid,
                            added ->
                                    new SupervisedService<>("node in " + added.home(), AdditionalGridProcess::hasEnded))
                    .reconcile(grid, () -> new AdditionalGridProcess(command, grid, overrides));
        }
        for (NodeFiles gone : List.copyOf(additionalGrids.keySet())) {
            if (!grids.contains(gone)) {
                Objects.requireNonNull(additionalGrids.remove(gone)).close();
            }
        }
    }

    /**
     * Executes an admin command and returns the status text. The command is {@code status}, {@code reconcile},
     * {@code pause}, {@code resume} or {@code limit SLOTS BYTES}.
     */
    private String handleCommand(String order) throws IOException {
        String[] words = order.split(" ", -1);
        switch (words[0]) {
            case "pause", "resume" ->
                change(was -> new NodeOverrides(order.equals("pause"), was.slots(), was.memory()));
            case "limit" ->
                change(was -> new NodeOverrides(was.isPaused(), Integer.parseInt(words[1]), Long.parseLong(words[2])));
            default -> LOG.log(Level.TRACE, order);
        }
        if (words[0].equals("limit") || words[0].equals("look")) {
            reconcile();
        }
        List<Map<String, String>> others = additionalGrids.keySet().stream()
                .sorted(Comparator.comparing(NodeFiles::home))
                .map(grid -> forwardCommand(grid, order))
                .flatMap(List::stream)
                .toList();
        for (long start = System.nanoTime();
                order.equals("pause") && !services.isEmpty() && System.nanoTime() - start < DRAIN_TIMEOUT_NANOS; ) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return NodeStatus.text(Stream.concat(Stream.of(status(order.equals("status"))), others.stream())
                .toList());
    }

    private void change(UnaryOperator<NodeOverrides> change) {
        synchronized (overridesLock) {
            overrides = change.apply(overrides);
            services.pause(overrides.isPaused());
            LOG.log(
                    Level.INFO,
                    (overrides.isPaused() ? "The node is paused" : "The node is not paused") + "; limit: "
                            + (overrides.describeLimits().isEmpty() ? "none" : overrides.describeLimits()));
            try {
                files.saveOverrides(overrides);
            } catch (IOException e) {
                reportProblem("cannot save the pause and limit settings, so they will be lost when the node stops: "
                        + FailureReport.of(e).line());
            }
        }
    }

    /**
     * Forwards an admin command to the node of an additional grid. A node that does not respond reads the saved
     * overrides when it starts.
     */
    private List<Map<String, String>> forwardCommand(NodeFiles grid, String order) {
        try {
            grid.saveOverrides(overrides);
            return NodeAdminChannel.order(grid, order, ADDITIONAL_GRID_TIMEOUT);
        } catch (IOException e) {
            return List.of(new NodeStatus()
                    .add("state", "doesn't answer")
                    .add("settings", grid.settings())
                    .add("log", grid.log())
                    .fields());
        }
    }

    private Map<String, String> status(boolean verifies) {
        var status = new NodeStatus()
                .add("state", overrides.isPaused() ? "paused" : isReady ? "running" : "starting")
                .add("pid", ProcessHandle.current().pid());
        services.describe(status, verifies);
        plan.dataDirectory().ifPresent(directory -> status.add("data", directory));
        status.add("limit", overrides.describeLimits())
                .add("settings", settings.file() + (Files.exists(settings.file()) ? "" : " (does not exist)"))
                .add("log", files.log())
                .add("problems", problem);
        if (plan.heapOption().filter(option -> !command.contains(option)).isPresent()) {
            status.add("problems", "the setting heap is not in effect; the launcher applies it when it starts a node");
        }
        additionalGrids.values().forEach(part -> status.add("problems", part.problem()));
        if (status.fields().containsKey("problems")) {
            status.add("advice", "run `gridspace doctor` for the causes and remedies");
        }
        return status.fields();
    }

    /** Returns the running tasks to the grid and stops all services, within five seconds. */
    @Override
    public void close() throws IOException {
        closed.countDown();
        additionalGrids.values().forEach(part -> part.running().ifPresent(AdditionalGridProcess::beginClose));
        synchronized (this) {
            control.close();
            services.close();
            additionalGrids.values().forEach(SupervisedService::close);
        }
        LOG.log(Level.INFO, "The node has stopped");
    }
}
