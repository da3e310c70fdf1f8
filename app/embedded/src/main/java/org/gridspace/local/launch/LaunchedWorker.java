package org.gridspace.local.launch;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.gridspace.grid.launch.LaunchSettings.Kind;
import org.gridspace.local.launch.ScalingPolicy.Stage;
import org.gridspace.local.worker.WorkerLogLine;
import org.gridspace.vocabulary.Timeout;
import org.gridspace.worker.ParentProtocol;
import org.jspecify.annotations.Nullable;

/** One attempt to run a worker, from the login to the end of its tunnel. It has a thread of its own. Thread-safe. */
final class LaunchedWorker implements ScalingPolicy.Worker {
    /** The time that a command gets to end by itself. */
    static final long EXIT_MILLIS = 3_000;

    private final Launch launch;
    private final LaunchSettings settings;
    private final Machine machine;
    private final int seat;
    private final boolean hasAlternative;
    private final Optional<Allocator> allocator;
    private final String name =
            "gridspace-" + UUID.randomUUID().toString().replace("-", "").substring(0, 12);
    private final long startedAtMillis = Launch.nowMillis();
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    private volatile Step step = Step.LOGIN;
    private volatile long stepAtMillis = startedAtMillis;
    private volatile @Nullable Shell shell;
    private volatile @Nullable Tunnel tunnel;
    private volatile @Nullable MemberInfo member;
    private volatile @Nullable String failure;
    private volatile boolean isRetiring;
    private volatile boolean isBusy;

    /** The steps of a start. */
    enum Step {
        LOGIN,
        ALLOCATION,
        INSTALLATION,
        READY
    }

    /** @param reason why the worker has ended or has not started */
    record Ending(String reason, long atMillis) {}

    /**
     * @param seat a small number that no other worker of the group has
     * @param hasAlternative whether another machine or login could take its place
     */
    LaunchedWorker(Launch launch, LaunchSettings settings, Machine machine, int seat, boolean hasAlternative) {
        this.launch = launch;
        this.settings = settings;
        this.machine = machine;
        this.seat = seat;
        this.hasAlternative = hasAlternative;
        this.allocator = Allocator.of(settings);
    }

    void start() {
        DaemonThreads.start("gridspace-launch-" + machine.name(), () -> {
            String reason;
            try {
                reason = run();
            } catch (WorkerInstaller.Failure e) {
                failure = e.getMessage();
                reason = "";
            } catch (IOException | InterruptedException | RuntimeException e) {
                reason = e.getMessage() == null ? e.toString() : e.getMessage();
            }
            member = null;
            endShell();
            if (allocator.isPresent() && step != Step.LOGIN && !isRetiring) {
                machine.lostAllocations().add(name);
            }
            String known = failure;
            ending.complete(new Ending(
                    known != null ? known : step == Step.READY ? reason : reason + ". " + remedy(),
                    Launch.nowMillis()));
            launch.onChange().run();
        });
    }

    /** Returns why the tunnel has ended. */
    private String run() throws IOException, InterruptedException {
        Shell started = launch.logins().open(machine.routeFor(seat), this::log, made -> {
            stepAtMillis = Launch.nowMillis();
            shell = made;
            if (isRetiring) {
                made.kill();
            }
        });
        boolean needsLogin = settings.kind() == Kind.SSH || settings.has(Key.SETUP);
        if (allocator.isPresent()) {
            needsLogin |= !allocate(started, allocator.get());
        }
        advance(Step.INSTALLATION, started);
        if (needsLogin) {
            LoginShell.enter(started, settings.list(Key.SETUP));
        }
        launch.installer().install(started, settings, name, notice -> launch.warnOnce(machine, notice));
        String first = launch.secrets().apply(settings).encode();
        Tunnel opened = Tunnel.open(started.output(), started.input());
        opened.sendLine(first);
        tunnel = opened;
        opened.run(line -> onLine(line, started), () -> {
            SpaceAddress space = launch.space().get();
            return new Socket(space.host(), space.port());
        });
        return started.whyEnded();
    }

    /** Moves the shell into an allocation. Returns whether that has a user's environment, which Slurm can be told to withhold. */
    private boolean allocate(Shell started, Allocator scheduler) throws IOException {
        if (settings.has(Key.VIA)) {
            LoginShell.enter(started, List.of());
        }
        Set<String> all = machine.lostAllocations();
        List<String> lost = List.copyOf(all).stream().filter(all::remove).toList();
        try {
            started.run(scheduler.script(name, lost));
            started.answer();
        } catch (IOException e) {
            all.addAll(lost);
            throw e;
        }
        advance(Step.ALLOCATION, started);
        started.run("say ALLOCATED ${HOME:+WITH HOME}");
        return started.answer().endsWith("HOME");
    }

    private void advance(Step next, Shell from) {
        if (step != next) {
            stepAtMillis = Launch.nowMillis();
            step = next;
            if (next == Step.READY) {
                from.forgetErrors();
            }
        }
    }

    private String remedy() {
        return step == Step.LOGIN
                ? machine.remedy()
                : step == Step.ALLOCATION
                        ? allocator.orElseThrow().remedy()
                                + settings.text(Key.VIA)
                                        .map(login -> " on " + login)
                                        .orElse("")
                        : "Check the profile of your shell there, and that Java can run";
    }

    /** Each worker of a cluster tends to print the same warnings. */
    private boolean log(String line) {
        WorkerLogLine entry = step.compareTo(Step.INSTALLATION) < 0
                ? null
                : WorkerLogLine.parse(line.replaceFirst("^(\\w+ )org\\.gridspace\\.\\S+: ", "$1"))
                        .orElse(null);
        if (entry != null && entry.level() == Level.WARNING && step != Step.READY) {
            launch.warnOnce(machine, entry.text());
        } else if (entry != null) {
            Launch.LOG.log(isRetiring ? Level.DEBUG : entry.level(), machine.name() + ": " + entry.text());
        }
        return entry != null;
    }

    private void onLine(String line, Shell from) {
        if (line.equals(LaunchedWorkerMain.IDLE) || line.equals(LaunchedWorkerMain.BUSY)) {
            advance(Step.READY, from);
            stepAtMillis = Launch.nowMillis();
            isBusy = line.equals(LaunchedWorkerMain.BUSY);
        } else if (line.equals(LaunchedWorkerMain.RETIRE)) {
            isRetiring = true;
        } else if (line.startsWith(LaunchedWorkerMain.FAILED)) {
            failure = line.substring(LaunchedWorkerMain.FAILED.length());
        } else if (line.startsWith(ParentProtocol.NOTICE)) {
            launch.warnOnce(machine, line.substring(ParentProtocol.NOTICE.length()));
        } else {
            ParentProtocol.member(line).ifPresent(described -> member = described);
        }
        launch.onChange().run();
    }

    /** Gives up a worker that has fallen silent. Must be called about once a second. */
    void check() {
        Tunnel open = tunnel;
        Shell running = shell;
        long limit = Timeout.LAUNCH_SILENCE.millis();
        if (open != null && running != null && open.silentMillis() > limit) {
            failure = "it has not answered for " + limit / 1_000 + " s";

            running.kill();
        }
    }

    /** Asks the scheduler why the allocation has not started. Returns an empty string if it does not say. Blocks. */
    String whyWaiting() throws IOException, InterruptedException {
        Shell query = launch.logins().open(machine.routeFor(seat), line -> false, made -> {});
        try {
            if (settings.has(Key.VIA)) {
                LoginShell.enter(query, List.of());
            }
            Allocator scheduler = allocator.orElseThrow();
            query.run(scheduler.prelude() + "say \"$(exec < /dev/null; " + scheduler.whyWaiting(name) + ")\"");
            return query.answer();
        } finally {
            query.end(EXIT_MILLIS);
        }
    }

    /** Lets the worker finish its tasks and exit. Does not block. */
    void retire() {
        end(LaunchedWorkerMain.RETIRE);
    }

    /** Makes the worker exit at once, and returns a future for the end of its command. */
    CompletableFuture<?> stop() {
        end(LaunchedWorkerMain.EXIT);
        return process()
                .<CompletableFuture<?>>map(ProcessHandle::onExit)
                .orElse(CompletableFuture.completedFuture(null));
    }

    private void end(String line) {
        isRetiring = true;
        Tunnel open = tunnel;
        if (open != null && !ending.isDone()) {
            open.sendLine(line);
        } else {
            endShell();
        }
    }

    /** A command that has not logged in does not notice the end of its input. */
    private void endShell() {
        Shell running = shell;
        if (running != null) {
            running.end(step == Step.LOGIN && allocator.isEmpty() ? 0 : EXIT_MILLIS);
        }
    }

    /** Kills the command, if it still runs. */
    void kill() {
        Optional.ofNullable(shell).filter(running -> running.handle().isAlive()).ifPresent(Shell::kill);
    }

    @Override
    public Stage stage() {
        boolean isStalled = hasAlternative && step == Step.LOGIN && stepMillis() > Logins.SLOW_MILLIS;
        return isRetiring
                ? Stage.LEAVING
                : isStalled ? Stage.STALLED : step == Step.READY ? Stage.READY : Stage.STARTING;
    }

    @Override
    public long idleMillis() {
        return isBusy ? 0 : stepMillis();
    }

    Step step() {
        return step;
    }

    /** Returns the time since the current step began or, for a ready worker, since it became idle or busy. */
    long stepMillis() {
        return Launch.nowMillis() - stepAtMillis;
    }

    long ageMillis() {
        return Launch.nowMillis() - startedAtMillis;
    }

    /** Returns whether the worker's end is intended. */
    boolean isRetiring() {
        return isRetiring;
    }

    Machine machine() {
        return machine;
    }

    int seat() {
        return seat;
    }

    /** Returns the description of a running worker. */
    Optional<MemberInfo> member() {
        return Optional.ofNullable(member);
    }

    Optional<ProcessHandle> process() {
        return Optional.ofNullable(shell).map(Shell::handle).filter(ProcessHandle::isAlive);
    }

    Optional<Ending> ending() {
        return Optional.ofNullable(ending.getNow(null));
    }

    /** Returns the command's last errors, which may be instructions for a login. */
    String lastErrors() {
        return Optional.ofNullable(shell).map(Shell::lastErrors).orElse("");
    }
}
