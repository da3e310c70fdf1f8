package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.verify.history.ConsumerEvent;
import org.jspecify.annotations.Nullable;

/** Injects faults into a simulation of consumers. Each seed enables a different subset, and each fault ends by itself. */
final class ConsumerFaults {
    private static final long HOUR_MILLIS = 60 * 60_000;
    private static final long LONGEST_FAULT_MILLIS = 100_000;

    private final ConsumerSimulation simulation;
    private final SimulationKernel kernel;
    private final SimulatedCluster cluster;
    private final SimulatedHeap heap;
    private final List<Runnable> enabled = new ArrayList<>();
    private final List<String> lasting = new ArrayList<>();
    private final long intervalMillis;
    private final long clockErrorMillis;
    private final int aimedPercent;
    private @Nullable ConsumerProgram target;
    private boolean isStopped;

    ConsumerFaults(ConsumerSimulation simulation, SimulatedHeap heap) {
        this.simulation = simulation;
        this.kernel = simulation.kernel();
        this.cluster = simulation.cluster();
        this.heap = heap;
        this.intervalMillis = kernel.between(500, 10_000);
        this.aimedPercent = kernel.randomShare(70, 12);
        for (SimulatedHost host : cluster.hosts()) {
            host.useHeap(heap);
            host.setWallAhead(SimulatedMachine.EPOCH_MILLIS);
        }
        enable(50, () -> onProgram(this::cut));
        enable(30, () -> onProgram(this::stall));
        enable(50, () -> onProgram(simulation::exit));
        enable(50, () -> onProgram(simulation::deploy));
        enable(30, () -> onProgram(this::suspend));
        enable(20, () -> onProgram(this::removeWorkers));
        enable(50, () -> onHosts(() -> cluster.depose(() -> onProgram(this::cut))));
        enable(40, () -> onHosts(cluster::killReplica));
        enable(25, () -> onHosts(this::takeHostsDown));
        enable(25, () -> onHosts(this::freezeHosts));
        enable(50, () -> onHosts(cluster::saveSnapshot));
        enable(30, () -> onHosts(cluster::installSnapshot));
        enable(hasLargeValues() ? 90 : 40, this::fillSpace);
        boolean hasWrongPrograms = enable(
                50,
                () -> simulation.runningPrograms().stream()
                        .filter(program -> kernel.percent(70))
                        .forEach(this::misleadProgram));
        boolean hasWrongHosts = enable(25, this::misleadHosts);
        // A schedule may repeat a time if both clocks are set back by more than three hours.
        clockErrorMillis = hasWrongPrograms && hasWrongHosts ? HOUR_MILLIS : 48 * HOUR_MILLIS;
    }

    private boolean enable(int percent, Runnable fault) {
        return kernel.percent(percent) && enabled.add(fault);
    }

    void start() {
        kernel.inMillis(kernel.between(1, 2 * intervalMillis), () -> {
            if (!isStopped) {
                inject();
                start();
            }
        });
    }

    /** Injects a fault soon in some cases, because random times rarely fall into a quick handler or its commit. */
    void onHandlerStarted(ConsumerProgram program) {
        if (kernel.percent(aimedPercent)) {
            kernel.inMicros(kernel.around(1_000), () -> {
                target = program;
                inject();
                target = null;
            });
        }
    }

    private void inject() {
        if (!isStopped && !enabled.isEmpty()) {
            simulation.record(new ConsumerEvent.Fault(0));
            enabled.get(kernel.below(enabled.size())).run();
        }
    }

    /** Injects no further faults. */
    void stop() {
        isStopped = true;
    }

    /** Returns whether no further fault starts, and the earlier ones have ended. */
    boolean areOver() {
        return isStopped && lasting.isEmpty();
    }

    /** Starts a fault of random duration, unless one with that name is under way. */
    private void last(String name, Consumer<Long> start, Runnable end) {
        if (!lasting.contains(name)) {
            long millis = kernel.between(100, kernel.percent(60) ? LONGEST_FAULT_MILLIS / 10 : LONGEST_FAULT_MILLIS);
            lasting.add(name);
            simulation.note(name + " for " + millis + " ms");
            simulation.record(new ConsumerEvent.Fault(millis));
            start.accept(millis);
            kernel.inMillis(millis + 1, () -> {
                lasting.remove(name);
                end.run();
            });
        }
    }

    private void onProgram(Consumer<ConsumerProgram> fault) {
        List<ConsumerProgram> running = simulation.runningPrograms();
        if (!running.isEmpty()) {
            fault.accept(
                    target != null && running.contains(target) ? target : running.get(kernel.below(running.size())));
        }
    }

    private void disturb(ConsumerProgram program, String what, Consumer<Long> start, Runnable end) {
        last(
                "program " + program.number() + " " + what,
                millis -> {
                    simulation.record(new ConsumerEvent.Disturbed(program.number(), millis + 1));
                    start.accept(millis);
                },
                end);
    }

    private void cut(ConsumerProgram program) {
        SimulatedConnection link = program.machine().link();
        if (link != null) {
            simulation.note("the connection of program " + program.number() + " breaks");
            link.cut();
        }
    }

    private void stall(ConsumerProgram program) {
        SimulatedConnection link = program.machine().link();
        if (link != null) {
            disturb(program, "has a stalled connection", link::stall, () -> {});
        }
    }

    private void suspend(ConsumerProgram program) {
        disturb(program, "is suspended", millis -> program.machine().suspend(), program.machine()::resume);
    }

    private void removeWorkers(ConsumerProgram program) {
        disturb(program, "has no workers", millis -> program.setHasWorkers(false), () -> program.setHasWorkers(true));
    }

    private void misleadProgram(ConsumerProgram program) {
        last(
                "program " + program.number() + " has a wrong clock",
                millis -> program.machine().setWallAhead(clockError()),
                () -> program.machine().setWallAhead(0));
    }

    private void misleadHosts() {
        List<SimulatedHost> hosts = kernel.percent(50) ? cluster.hosts() : List.of(cluster.someHost());
        last("hosts have a wrong clock", millis -> setClocks(hosts, clockError()), () -> setClocks(hosts, 0));
    }

    private static void setClocks(List<SimulatedHost> hosts, long aheadMillis) {
        hosts.forEach(host -> host.setWallAhead(SimulatedMachine.EPOCH_MILLIS + aheadMillis));
    }

    private long clockError() {
        long most = kernel.percent(70) ? clockErrorMillis : 20_000;
        long error = kernel.between(-most, most);
        simulation.note("the clock is ahead by " + error + " ms");
        return error;
    }

    private boolean hasLargeValues() {
        return simulation.plan().bytes() > 0;
    }

    /** Large values fill the rest of the heap by themselves. */
    private void fillSpace() {
        int leastPercent = hasLargeValues() ? 65 : 80;
        last("the space is full", millis -> setHeap((int) kernel.between(leastPercent, 95)), () -> setHeap(0));
    }

    private void setHeap(int percent) {
        heap.fillTo(percent);
        simulation.note("the heap is filled to " + percent + "%");
        simulation.record(new ConsumerEvent.Full(percent > 0));
    }

    private void onHosts(Runnable fault) {
        if (lasting.stream().noneMatch(name -> name.startsWith("all hosts"))) {
            fault.run();
        }
    }

    private void takeHostsDown() {
        last("all hosts are down", cluster::takeAllDown, () -> {});
    }

    private void freezeHosts() {
        if (!cluster.isServing()) {
            return;
        }
        boolean isReported = kernel.percent(50);
        if (kernel.percent(50)) {
            last("all hosts are paused", millis -> cluster.hosts().forEach(host -> host.pause(millis)), () -> {});
        } else {
            last(
                    "all hosts sleep" + (isReported ? "" : " unnoticed"),
                    millis -> cluster.hosts().forEach(host -> host.sleep(millis, isReported)),
                    () -> {});
        }
    }
}
