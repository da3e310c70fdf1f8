package org.gridspace.local.launch;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.gridspace.grid.launch.LaunchSettings.Kind;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.WorkerFit;
import org.gridspace.local.launch.LaunchedWorker.Step;

/**
 * Keeps the workers of one {@code Workers} object running, as many as its {@link ScalingPolicy} wants, and reports their failures. Confined to
 * the grid's supervising thread, except for {@link #workers}.
 */
final class WorkerGroup {
    private static final long IDLE_MILLIS = 60_000;
    private static final long SLURM_IDLE_MILLIS = 300_000;

    /** Ctrl-C also ends the commands, a moment before it ends the program. That is no failure to report. */
    private static final long REPORT_DELAY_MILLIS = 300;

    private static final long SLOW_LOGIN_MILLIS = 10_000;
    private static final long SLOW_ALLOCATION_MILLIS = 5_000;
    private static final long SLOW_INSTALLATION_MILLIS = 60_000;
    private static final long QUERY_MILLIS = 60_000;

    private final Launch launch;
    private final LaunchSettings settings;
    private final List<Machine> machines;
    private final ScalingPolicy policy;
    private final List<LaunchedWorker> workers = new CopyOnWriteArrayList<>();

    private final Set<LaunchedWorker> counted = new HashSet<>(); // the ready workers that their machines know of

    private boolean wasWaiting;
    private long steadySinceMillis = Launch.nowMillis();
    private long nextQueryMillis = Long.MIN_VALUE;

    WorkerGroup(Launch launch, LaunchSettings given) {
        this.launch = launch;
        this.settings =
                given.kind() == Kind.KUBERNETES ? given.with(Key.SLOTS, Allocator.Kubernetes.slots(given)) : given;
        this.machines = Machine.of(settings, launch.logins());
        this.policy = new ScalingPolicy(
                (int) settings.number(Key.MIN, machines.size()),
                maxWorkers(settings),
                settings.number(Key.IDLE_MILLIS, settings.kind() == Kind.SLURM ? SLURM_IDLE_MILLIS : IDLE_MILLIS));
    }

    static int maxWorkers(LaunchSettings settings) {
        return (int) settings.number(
                Key.MAX, settings.kind() == Kind.SSH ? settings.list(Key.WORDS).size() : 1);
    }

    /** Returns the workers that are starting, running or ending. Thread-safe. */
    List<LaunchedWorker> workers() {
        return workers;
    }

    List<Machine> machines() {
        return machines;
    }

    /** Returns whether the group's workers can be expected to run tasks with the given needs. */
    boolean fits(WorkerNeeds needs) {
        return machines.stream().anyMatch(machine -> fits(machine, needs));
    }

    private boolean fits(Machine machine, WorkerNeeds needs) {
        return machine.sample()
                .map(sample -> new WorkerFit(sample.attributes(), false).meets(needs))
                .orElseGet(() -> needs.labels().stream()
                        .allMatch(
                                label -> settings.list(Key.LABELS).contains(label) || JobNeeds.isProgramMemory(label)));
    }

    /** Starts and retires workers. Must be called at least once a second. */
    void review(SpaceDemand wanted) {
        long now = Launch.nowMillis();
        workers.forEach(worker -> review(worker, now));
        int waiting = wanted.wants().stream()
                .filter(want -> fits(want.needs()))
                .mapToInt(SpaceDemand.Want::waiting)
                .sum();
        if (wasWaiting != waiting > 0) {
            wasWaiting = waiting > 0;
            steadySinceMillis = now;
        }
        var demand = new ScalingPolicy.Demand(waiting, now - steadySinceMillis);
        long slotsEach = machines.stream()
                .flatMap(machine -> machine.sample().stream())
                .mapToLong(sample -> JobNeeds.number(sample.attributes(), "slots"))
                .min()
                .orElse(settings.number(Key.SLOTS, 0));
        Predicate<Machine> isUseful = machine -> workers.size() < policy.min()
                || waiting == 0
                || wanted.wants().stream().anyMatch(want -> want.waiting() > 0 && fits(machine, want.needs()));
        counted.retainAll(workers);
        for (int count = policy.toStart(workers, demand, slotsEach); count > 0 && start(isUseful, now); count--) {
            steadySinceMillis = now;
        }
        policy.toRetire(workers, demand).forEach(LaunchedWorker::retire);
    }

    private void review(LaunchedWorker worker, long now) {
        Machine machine = worker.machine();
        LaunchedWorker.Ending ending = worker.ending().orElse(null);
        if (ending == null) {
            worker.check();
            if (worker.step() == Step.READY && counted.add(worker)) {
                worker.member().ifPresent(machine::worked);
            }
            reportWait(worker, now);
        } else if (worker.isRetiring()) {
            workers.remove(worker);
        } else if (now - ending.atMillis() >= REPORT_DELAY_MILLIS) {
            workers.remove(worker);
            if (worker.step() == Step.READY) {
                machine.lostWorker(worker.ageMillis(), now);
                Launch.warn(machine, "lost a worker: " + ending.reason() + ". Its tasks run again, and it is replaced");
            } else if (machine.failedToStart(ending.reason(), worker.ageMillis(), now)) {
                Launch.warn(machine, "cannot start a worker: " + ending.reason());
            }
        }
    }

    private void reportWait(LaunchedWorker worker, long now) {
        if (worker.step() == Step.LOGIN
                && Math.min(worker.stepMillis(), launch.logins().quietMillis()) > SLOW_LOGIN_MILLIS) {
            reportSilence(worker);
        } else if (worker.step() == Step.INSTALLATION && worker.stepMillis() > SLOW_INSTALLATION_MILLIS) {
            launch.warnOnce(
                    worker.machine(),
                    "a worker has been starting for a minute. Check your profile, the setup command, the home folder and the link");
        } else if (worker.step() == Step.ALLOCATION
                && worker.stepMillis() > SLOW_ALLOCATION_MILLIS
                && now >= nextQueryMillis
                && !worker.isRetiring()) {
            nextQueryMillis = now + QUERY_MILLIS;
            DaemonThreads.start("gridspace-launch-query", () -> {
                try {
                    String reason = worker.whyWaiting();
                    if (!reason.isEmpty() && !worker.isRetiring()) {
                        launch.warnOnce(
                                worker.machine(),
                                "a worker is waiting for its allocation: " + reason
                                        + (reason.matches("Partition(Config|\\w+Limit)")
                                                ? ". The request exceeds what the partition allows; ask for less, or select another partition with -p"
                                                : ""));
                    }
                } catch (IOException | InterruptedException e) {
                    Launch.LOG.log(Level.DEBUG, "Cannot find out why an allocation is waiting", e);
                }
            });
        }
    }

    private void reportSilence(LaunchedWorker worker) {
        Machine machine = worker.machine();
        String errors = worker.lastErrors();
        if (machine.failure().isEmpty() && launch.warnings().add(machine.name())) {
            Launch.warn(
                    machine,
                    "no worker has started, because the machine has not answered so far"
                            + (errors.isEmpty() ? "" : " (" + errors + ")") + ". " + machine.remedy());
        }
    }

    /** Reports the machines that have taken no part in a grid that is closing, unless that has been done. */
    void reportUnused() {
        for (LaunchedWorker worker : workers) {
            Optional<LaunchedWorker.Ending> ending = worker.ending();
            if (worker.step() == Step.READY || worker.isRetiring()) {
                continue;
            } else if (ending.isPresent() && worker.machine().failure().isEmpty()) {
                Launch.warn(
                        worker.machine(),
                        "cannot start a worker: " + ending.get().reason());
            } else if (worker.step() == Step.LOGIN && worker.stepMillis() > ScalingPolicy.GROW_AFTER_MILLIS / 2) {
                reportSilence(worker);
            }
        }
    }

    /** Starts a worker on the machine that has the fewest. One machine never makes up for another that fails. */
    private boolean start(Predicate<Machine> isUseful, long now) {
        int share = (policy.max() + machines.size() - 1) / machines.size();
        Machine machine = machines.stream()
                .filter(each -> each.mayStart(now) && workersOn(each) < share && isUseful.test(each))
                .min(Comparator.comparingLong(this::workersOn)
                        .thenComparing(each -> !each.failure().isEmpty()))
                .orElse(null);
        if (machine != null) {
            Set<Integer> taken = workers.stream().map(LaunchedWorker::seat).collect(Collectors.toSet());
            int seat = IntStream.rangeClosed(0, taken.size())
                    .filter(each -> !taken.contains(each))
                    .min()
                    .orElseThrow();
            var worker = new LaunchedWorker(
                    launch, settings, machine, seat, machines.size() > 1 || machine.needsFurtherLogin(seat));
            workers.add(worker);
            worker.start();
        }
        return machine != null;
    }

    private long workersOn(Machine machine) {
        return workers.stream()
                .filter(worker -> worker.machine().equals(machine))
                .count();
    }
}
