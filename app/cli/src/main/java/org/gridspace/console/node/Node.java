package org.gridspace.console.node;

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
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.outcome.Failure;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Keys;
import org.jspecify.annotations.Nullable;

/**
 * Looks at its settings every second, at its keys, its address and its parts every ten, and keeps what runs in line with them. What is wrong with new settings is said, and the former
 * ones stay. Thread-safe.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Node.class.getName());
    private static final long LOOK_MILLIS = 1_000;
    private static final long ADDRESS_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long SETTLED_NANOS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final long EMPTY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** To collect a larger one would stop its space for too long. */
    private static final long SMALL_HEAP = 512 << 20;

    private static final Duration FURTHER = Duration.ofSeconds(30);

    private final NodeFiles files;
    private final Settings settings;
    private final List<String> command;
    private final Control control;
    private final Map<NodeFiles, Part<FurtherGrid>> further = new ConcurrentHashMap<>();
    private final Object ordering = new Object();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile Station station;
    private volatile Orders orders; // written under ordering
    private volatile String problem = "";
    private volatile boolean isReady;
    private volatile @Nullable Failure failure;
    private Plan plan; // guarded by this, as all below
    private String settingsStamp;
    private String seenStamp = "";
    private long seenNanos = System.nanoTime();
    private String keysStamp;
    private long addressNanos = System.nanoTime();
    private long lastDone = -1;
    private long tidiedDone = -1;

    /** Where a plan comes from. */
    public interface Settings {
        /** The file, which need not be there. */
        Path file();

        /**
         * What it says now.
         *
         * @throws CommandFailed that names the line, if that's wrong
         */
        Plan read() throws IOException;
    }

    /**
     * Takes orders from here on; {@link #look} starts its parts.
     *
     * @param files which this process has claimed
     * @param command starts the node for a further grid
     */
    public Node(NodeFiles files, Settings settings, List<String> command) throws IOException {
        this.files = files;
        this.settings = settings;
        this.command = List.copyOf(command);
        settingsStamp = stamp(settings.file());
        plan = settings.read();
        NodeLog.keep(files.log(), plan.logBytes());
        orders = files.orders();
        keysStamp = keysStamp();
        station = new Station(files.home(), plan);
        station.pause(orders.isPaused());
        control = new Control(files, this::obey);
    }

    /** Changes whenever the file does. */
    static String stamp(Path file) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
        } catch (IOException e) {
            return "";
        }
    }

    /** A renewed certificate is for the same key. */
    private static String keysStamp() {
        return Keys.folder()
                .filter(KeyFolder::hasKeys)
                .map(folder -> stamp(folder.path().resolve(KeyFolder.KEY)))
                .orElse("");
    }

    /** Its name, and where members reach it. */
    public String describe() {
        return station.name() + " " + station.place();
    }

    /**
     * Looks every second, until it's closed.
     *
     * @throws CommandFailed if it has ended because its new keys or its new address can't be used
     */
    public void run() throws InterruptedException {
        while (!closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            if (isDue()) {
                look();
            }
        }
        Failure why = failure;
        if (why != null) {
            throw new CommandFailed(why.exitCode(), why.line());
        }
    }

    /** A glance costs next to nothing. */
    private synchronized boolean isDue() {
        return System.nanoTime() - addressNanos > ADDRESS_NANOS
                || !stamp(settings.file()).equals(settingsStamp);
    }

    /** Gives memory back once after each time of work: Java collects nothing while it has nothing to do. */
    private void tidy() {
        long done = station.done();
        if (done == lastDone && done != tidiedDone && station.isEmpty()) {
            tidiedDone = done;
            if (Runtime.getRuntime().totalMemory() <= SMALL_HEAP) {
                System.gc();
            }
        }
        lastDone = done;
    }

    /** Looks now, and returns when all is as it should be, or can't be. */
    public synchronized void look() {
        if (closed.getCount() == 0) {
            return;
        }
        try {
            follow();
        } catch (IOException | RuntimeException e) {
            if (failure != null) {
                return;
            }
            complain(Failure.of(e).line() + "; the node goes on as it was");
        }
        try {
            station.keep(plan, orders);
            keepFurther();
            tidy();
        } catch (IOException | RuntimeException e) {
            complain(Failure.of(e).line());
        }
        isReady = true;
    }

    private void complain(String what) {
        if (!what.equals(problem)) {
            problem = what;
            LOG.log(Level.ERROR, what);
        }
    }

    private void follow() throws IOException {
        String keysNow = keysStamp();
        String settingsNow = stamp(settings.file());
        boolean isDue = System.nanoTime() - addressNanos > ADDRESS_NANOS;
        addressNanos = isDue ? System.nanoTime() : addressNanos;
        boolean areKeysNew = !keysNow.equals(keysStamp);
        boolean isSettled = isSettled(settingsNow);
        boolean areSettingsNew = isSettled && !settingsNow.equals(settingsStamp);
        keysStamp = keysNow;
        settingsStamp = isSettled ? settingsNow : settingsStamp;
        if (areKeysNew || isDue && station.hasMoved(plan)) {
            begin(plan);
        }
        if (areSettingsNew || isSettled && isDue && !problem.isEmpty()) {
            adopt(settings.read());
            LOG.log(Level.INFO, "Has read " + settings.file() + " again");
            problem = "";
        }
    }

    /** While an editor saves, the file may be gone or empty for a moment. */
    private boolean isSettled(String stamp) {
        if (!stamp.equals(seenStamp)) {
            seenStamp = stamp;
            seenNanos = System.nanoTime();
        }
        return System.nanoTime() - seenNanos >= SETTLED_NANOS;
    }

    private void adopt(Plan next) throws IOException {
        if (next.insecureNetwork() != plan.insecureNetwork()) {
            throw new CommandFailed(
                    ExitCode.USAGE, settings.file() + ": insecure-network counts from the node's next start");
        } else if (!Objects.equals(next.host(), plan.host())) {
            String host = next.host();
            GridNetwork.requireAllowed(host == null ? GridNetwork.LOOPBACK : host, next.insecureNetwork());
            station.aim(next);
            begin(next);
        } else {
            station.aim(next);
        }
        NodeLog.keep(files.log(), next.logBytes());
        plan = next;
    }

    /** With other keys, or at another address. Where that can't be, the process ends: its parts have, and whoever starts it again is told why. */
    private void begin(Plan next) throws IOException {
        station.close();
        Keys.forget();
        try {
            var fresh = new Station(files.home(), next);
            synchronized (ordering) {
                fresh.pause(orders.isPaused());
                station = fresh;
            }
        } catch (IOException | RuntimeException e) {
            failure = Failure.of(e);
            closed.countDown();
            throw e;
        }
        LOG.log(Level.INFO, "Begins anew, as " + describe());
    }

    private void keepFurther() throws IOException {
        List<NodeFiles> grids = files.grids();
        for (NodeFiles grid : grids) {
            further.computeIfAbsent(grid, its -> new Part<>("node in " + its.home(), FurtherGrid::hasEnded))
                    .keep(grid, () -> new FurtherGrid(command, grid, orders));
        }
        for (NodeFiles gone : List.copyOf(further.keySet())) {
            if (!grids.contains(gone)) {
                Objects.requireNonNull(further.remove(gone)).close();
            }
        }
    }

    /** An order is {@code status}, {@code look}, {@code pause}, {@code resume} or {@code limit SLOTS BYTES}. */
    private String obey(String order) throws IOException {
        String[] words = order.split(" ", -1);
        switch (words[0]) {
            case "pause", "resume" -> change(was -> new Orders(order.equals("pause"), was.slots(), was.memory()));
            case "limit" ->
                change(was -> new Orders(was.isPaused(), Integer.parseInt(words[1]), Long.parseLong(words[2])));
            default -> LOG.log(Level.TRACE, order);
        }
        if (words[0].equals("limit") || words[0].equals("look")) {
            look();
        }
        List<Map<String, String>> others = further.keySet().stream()
                .sorted(Comparator.comparing(NodeFiles::home))
                .map(grid -> ask(grid, order))
                .flatMap(List::stream)
                .toList();
        for (long start = System.nanoTime();
                order.equals("pause") && !station.isEmpty() && System.nanoTime() - start < EMPTY_NANOS; ) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return Status.text(Stream.concat(Stream.of(status()), others.stream()).toList());
    }

    private void change(UnaryOperator<Orders> change) {
        synchronized (ordering) {
            orders = change.apply(orders);
            station.pause(orders.isPaused());
            LOG.log(
                    Level.INFO,
                    (orders.isPaused() ? "Is paused" : "Is not paused") + "; limit: "
                            + (orders.limits().isEmpty() ? "none" : orders.limits()));
            try {
                files.keep(orders);
            } catch (IOException e) {
                complain("what it was told holds only until it ends: "
                        + Failure.of(e).line());
            }
        }
    }

    /** One that doesn't answer finds its orders when it starts. */
    private List<Map<String, String>> ask(NodeFiles grid, String order) {
        try {
            grid.keep(orders);
            return Control.order(grid, order, FURTHER);
        } catch (IOException e) {
            return List.of(new Status()
                    .add("state", "doesn't answer")
                    .add("settings", grid.settings())
                    .add("log", grid.log())
                    .facts());
        }
    }

    private Map<String, String> status() {
        var status = new Status()
                .add("state", orders.isPaused() ? "paused" : isReady ? "running" : "starting")
                .add("pid", ProcessHandle.current().pid());
        station.describe(status);
        status.add("limit", orders.limits())
                .add("settings", settings.file() + (Files.exists(settings.file()) ? "" : " (not there)"))
                .add("log", files.log())
                .add("problems", problem);
        further.values().forEach(part -> status.add("problems", part.problem()));
        return status.facts();
    }

    /** Gives its tasks back and ends its parts, within five seconds. */
    @Override
    public void close() throws IOException {
        closed.countDown();
        further.values().forEach(part -> part.running().ifPresent(FurtherGrid::beginClose));
        synchronized (this) {
            control.close();
            station.close();
            further.values().forEach(Part::close);
        }
        LOG.log(Level.INFO, "Has ended");
    }
}
