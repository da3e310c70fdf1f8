package org.gridspace.local.memorymodel.interpreter;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.gridspace.local.memorymodel.program.Location;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.Start;
import org.gridspace.local.memorymodel.program.Step;

/** Runs the steps of one thread of a program. Confined to that thread. */
final class Interpreter {
    private final World world;
    private final Site site;
    private final int thread;
    private final Map<Integer, long[]> heldArrays = new HashMap<>();
    private final Map<Integer, Callable<Map<String, Long>>> children = new HashMap<>();
    private final Map<String, Long> values = new TreeMap<>();
    private int nextStep;

    private Interpreter(World world, Site site, int thread) {
        this.world = world;
        this.site = site;
        this.thread = thread;
        world.stores().forEach((number, variables) -> heldArrays.put(number, variables.begin()));
    }

    /** Runs a thread, and returns the values that it and its children have read. */
    static Map<String, Long> run(World world, Site site, int thread) throws Exception {
        return new Interpreter(world, site, thread)
                .run(world.program().threads().get(thread));
    }

    private Map<String, Long> run(Program.Code code) throws Exception {
        if (code.start() == Start.TASK) {
            site.restore().ifPresent(this::resume);
        }
        while (nextStep < code.steps().size()) {
            run(code.steps().get(nextStep++));
        }
        return values;
    }

    private void resume(Progress progress) {
        if (progress.hasChildren()) {
            throw new IllegalStateException("the task cannot continue the threads or subtasks of its earlier attempt");
        }
        nextStep = progress.nextStep();
        values.putAll(progress.values());
    }

    private void run(Step step) throws Exception {
        if (step instanceof Step.Read read) {
            record(read.id(), get(read.location()));
        } else if (step instanceof Step.Write write) {
            set(write.location(), write.value());
        } else if (step instanceof Step.Add add) {
            add(add.location(), add.value());
        } else if (step instanceof Step.Send send) {
            world.channels().get(send.channel().id()).send().run(site, send.number());
        } else if (step instanceof Step.Receive receive) {
            world.channels().get(receive.channel().id()).receive().run(site, receive.number());
        } else if (step instanceof Step.Arrive arrive) {
            world.channels().get(arrive.barrier().id()).receive().run(site, 0);
        } else if (step instanceof Step.Increment increment) {
            increment(increment);
        } else if (step instanceof Step.Compare compare) {
            compare(compare);
        } else if (step instanceof Step.Holding holding) {
            world.mutexes().get(holding.mutex().id()).writing().run(site, () -> runAll(holding.steps()));
        } else {
            runTaskStep(step);
        }
    }

    private void runTaskStep(Step step) throws Exception {
        if (step instanceof Step.Checkpoint checkpoint) {
            site.checkpoint(new Progress(checkpoint.number(), nextStep, !children.isEmpty(), new TreeMap<>(values)));
        } else if (step instanceof Step.AwaitCheckpoint awaited) {
            Action.poll(() -> site.restore().map(Progress::number).orElse(0) >= awaited.number());
        } else if (step instanceof Step.Fork fork) {
            children.put(fork.thread(), site.fork(world, fork.thread()));
        } else {
            values.putAll(children.remove(((Step.Join) step).thread()).call());
        }
    }

    private void runAll(List<Step> steps) throws Exception {
        for (Step step : steps) {
            run(step);
        }
    }

    private void increment(Step.Increment step) throws Exception {
        for (int i = 0; i < step.times(); i++) {
            world.mutexes().get(step.mutex().id()).writing().run(site, () -> {
                add(step.first(), 1);
                add(step.second(), 1);
            });
        }
    }

    private void compare(Step.Compare step) throws Exception {
        Action body = () -> record(step.id(), get(step.first()) - get(step.second()));
        for (int i = 0; i < step.times(); i++) {
            world.mutexes().get(step.mutex().id()).reading().run(site, body);
        }
    }

    private void record(int id, long value) {
        values.merge("thread " + thread + ", id=" + id, value, Long::sum);
    }

    private long get(Location at) {
        return world.stores().get(at.store()).get(at.part(), heldArrays.get(at.store()));
    }

    private void set(Location at, long value) {
        world.stores().get(at.store()).set(at.part(), heldArrays.get(at.store()), value);
    }

    private void add(Location at, long value) {
        world.stores().get(at.store()).add(at.part(), heldArrays.get(at.store()), value);
    }
}
