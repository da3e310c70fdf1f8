package org.gridspace.verify.simulation;

import java.rmi.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.client.Attempt;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Postpone;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.failure.GridException;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerEvent.Ending;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.gridspace.verify.simulation.ConsumerEntries.Result;
import org.gridspace.verify.simulation.ConsumerEntries.Work;

/** One run of a program with consumers, from the start of its process until it exits or is killed. */
final class ConsumerProgram {
    /** One more than the number of queries with conditions that a commit may have. */
    private static final int TOO_MANY_CONDITIONS = 65;

    private final ConsumerSimulation simulation;
    private final SimulationKernel kernel;
    private final ConsumerPlan plan;
    private final int number;
    private final boolean isBroken;
    private final SimulatedMachine machine;
    private final RemoteSpace space;
    private final List<EntryConsumer> consumers = new ArrayList<>();
    private final List<SimulatedPool<?>> pools = new ArrayList<>();
    private final Thread main;
    private boolean isStopping;

    /**
     * @param servesAll whether the program has a consumer for each query, instead of a random selection
     * @param isBroken whether all its handlers fail
     */
    ConsumerProgram(ConsumerSimulation simulation, int number, boolean servesAll, boolean isBroken) {
        this.simulation = simulation;
        this.kernel = simulation.kernel();
        this.plan = simulation.plan();
        this.number = number;
        this.isBroken = isBroken;
        this.machine = simulation.newMachine("program " + number);
        this.space = simulation.cluster().spaceFor(machine);
        this.main = machine.thread(() -> run(servesAll), "main");
    }

    int number() {
        return number;
    }

    boolean isBroken() {
        return isBroken;
    }

    SimulatedMachine machine() {
        return machine;
    }

    void start() {
        main.start();
    }

    /** Makes the program close its consumers and exit. */
    void stop() {
        isStopping = true;
        machine.unpark(main);
    }

    void setHasWorkers(boolean isPresent) {
        pools.forEach(pool -> pool.setHasWorker(isPresent));
    }

    /** Repeats a call while the space is unreachable or full. Must be called by a thread of the machine. */
    static <T> T retrying(SimulatedMachine machine, Supplier<T> call) {
        while (true) {
            try {
                return call.get();
            } catch (GridException e) {
                machine.warn("tries again: " + e.getClass().getSimpleName());
                machine.sleep(500_000);
            }
        }
    }

    /** Connects before the program has further threads, because they would wait for the connection outside the simulation. */
    static SpaceClient connect(SimulatedMachine machine, RemoteSpace space) {
        while (true) {
            try {
                return space.client();
            } catch (RemoteException e) {
                machine.sleep(200_000);
            }
        }
    }

    private void run(boolean servesAll) {
        SpaceClient client = connect(machine, space);
        TypedSpace typed = space.typed();
        for (int queue = 0; queue < plan.queues().size(); queue++) {
            for (int part = 0; part < plan.queues().get(queue).parts(); part++) {
                if (servesAll || kernel.percent(60)) {
                    consumers.add(consume(
                            typed,
                            ConsumerEntries.QUEUES.get(queue),
                            plan.queues().get(queue),
                            part));
                }
            }
        }
        if (plan.scheduleMillis() > 0 && (servesAll || kernel.percent(60))) {
            Schedule schedule = Schedule.every(Duration.ofMillis(plan.scheduleMillis()));
            consumers.add(retrying(
                    machine,
                    () -> typed.schedule("report", schedule, due -> new ConsumerEntries.Report(due.toEpochMilli()))));
        }
        while (!isStopping) {
            machine.park(this, Long.MAX_VALUE);
        }
        consumers.forEach(EntryConsumer::close);
        simulation.record(new ConsumerEvent.Stopped(number));
        client.close();
        simulation.exit(this);
    }

    private <T extends Work> EntryConsumer consume(
            TypedSpace typed, Class<T> type, ConsumerPlan.Queue queue, int part) {
        Query<T> query = Query.of(type);
        if (queue.parts() > 1) {
            query = part == 0
                    ? query.where("part").lessThan(1)
                    : query.where("part").isNot(0);
        }
        if (queue.groupLimit() > 0) {
            query = query.atATime(queue.groupLimit(), "group");
        }
        int slots = 1 + kernel.below(4);
        boolean isPool = kernel.percent(35);
        ConsumeOptions.Builder options = ConsumeOptions.builder()
                .retry(Retry.attempts(queue.attempts())
                        .backoff(Duration.ofMillis(100), Duration.ofMillis(ConsumerPlan.DELAY_MILLIS)))
                .threads(slots)
                .claimAhead(kernel.percent(75));
        if (queue.timeoutMillis() > 0) {
            options.timeout(Duration.ofMillis(queue.timeoutMillis()));
        }
        machine.warn("consumes " + query + " on " + slots + (isPool ? " slots" : " threads"));
        if (!isPool) {
            return typed.consume(query, options.build(), entry -> handle(entry, false));
        }
        var pool = new SimulatedPool<T>(machine, slots, entry -> handle(entry, true));
        pools.add(pool);
        return SpaceClients.consume(typed, query, options.build(), pool, new ArrayList<>());
    }

    private Collection<?> handle(Work entry, boolean isInPool) throws InterruptedException {
        if (machine.isDead()) {
            throw new SimulatedThread.KilledError();
        }
        Job job = plan.jobs().get(entry.number());
        simulation.requireIntact(job, entry, ConsumerEntries.of(job));
        int run = simulation.nextRun();
        simulation.record(new ConsumerEvent.Started(run, job, number));
        simulation.faults().onHandlerStarted(this);
        Ending ending = Ending.FAILED;
        boolean hasResults = false;
        try {
            if (isBroken) {
                throw new IllegalStateException("this program is broken");
            }
            sleep(job.workMillis());
            Collection<?> results = resultsOf(job, isInPool);
            ending = job.kind() == ConsumerPlan.Kind.INVALID ? Ending.FAILED : Ending.COMMITTED;
            hasResults = true;
            return results;
        } catch (Reject | Postpone e) {
            ending = e instanceof Reject ? Ending.REJECTED : Ending.POSTPONED;
            throw e;
        } finally {
            if (!machine.isDead()) {
                simulation.record(new ConsumerEvent.Finished(run, ending, hasResults));
            }
        }
    }

    private Collection<?> resultsOf(Job job, boolean isInPool) throws InterruptedException {
        var result = Result.of(job);
        Query<Result> results = Query.of(Result.class);
        return switch (job.kind()) {
            case PLAIN, UNREADABLE -> List.of(result);
            case CONDITIONAL ->
                List.of(Write.of(result).unless(results.where("number").is(-1)));
            case FLAKY -> Attempt.current().number() > 1 ? List.of(result) : fail();
            case POSTPONING -> {
                if (simulation.isFirstPostponement(job)) {
                    throw new Postpone(Duration.ofMillis(ConsumerPlan.DELAY_MILLIS), "not yet");
                }
                yield List.of(result);
            }
            case THROWING -> fail();
            case REJECTING -> throw new Reject("this entry is bad");
            case CRASHING -> isInPool ? fail() : crash();
            case INVALID ->
                IntStream.range(0, TOO_MANY_CONDITIONS)
                        .mapToObj(i ->
                                Write.of(result).unless(results.where("number").lessThan(0)))
                        .toList();
            case HANGING, DEAF -> hang(job, isInPool);
        };
    }

    private static Collection<?> fail() {
        throw new IllegalStateException("this attempt fails");
    }

    private Collection<?> crash() {
        simulation.exit(this);
        throw new SimulatedThread.KilledError();
    }

    /** In a pool, the worker ends the sandbox at the time limit. */
    private Collection<?> hang(Job job, boolean isInPool) throws InterruptedException {
        long timeoutMillis = plan.queueOf(job).timeoutMillis();
        if (isInPool || job.kind() == ConsumerPlan.Kind.HANGING) {
            sleep(isInPool ? timeoutMillis : Integer.MAX_VALUE);
            return fail();
        }
        for (int i = 0; i < 8; i++) { // in steps, so that the suspension of the program does not shorten it
            machine.sleep(timeoutMillis * 250);
        }
        return List.of(Result.of(job));
    }

    private static void sleep(long millis) throws InterruptedException {
        if (millis > 0) {
            SimulatedThread.current().blockInterruptibly(millis * 1_000_000);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
