package org.gridspace.worker.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.worker.TestSpace;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.hostile.Attack.Aim;
import org.gridspace.worker.hostile.Line.Outcome;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * A tracker, a space, a worker at one level, and a master. After each attack another job's task must come back. Confined to one thread.
 *
 * <p>An attack has a job of its own, with a child of its own, unless the one before it in its job was refused, or was of a kind that
 * leaves nothing in its process whatever comes of it.
 */
final class SandboxGround implements AutoCloseable {
    private static final int SECONDS = 60;
    private static final int MOST_ATTEMPTS = 8;
    private static final String SPACE = "catalogue";

    /** Open something, look, and close it. */
    private static final Set<Class<?>> TRACELESS = Set.of(FileAttacks.class, NetworkAttacks.class);

    private final Judge judge;
    private final Victims victims;
    private final TrackerServer tracker;
    private final TestSpace space;
    private final WorkerNode worker;
    private final Grid grid;
    private final GridExecutor bystander;
    private final JobOptions options;
    private final String traces;
    private @Nullable GridExecutor job;
    private int harmless;

    SandboxGround(SandboxLevel level, String policyText, byte[] library, Path folder) throws Exception {
        judge = new Judge(level);
        victims = Victims.start(folder);
        Path policy = Files.writeString(folder.resolve("catalogue.policy"), policyText);
        tracker = TrackerServer.start(new TrackerConfig(
                GridNetwork.LOOPBACK, 0, 0, null, List.of(SPACE), false)); // no worker of the public group comes
        GridNetwork network = GridNetwork.loopback(tracker.address());
        space = TestSpace.start(network, SPACE);
        worker = WorkerNode.start(
                WorkerConfig.of(network, policy).withSlots(2).withSandbox(level).withSecret(folder.resolve("secret")));
        grid = Grid.connect("jini://" + tracker.address() + "/" + SPACE);
        options = JobOptions.builder()
                .resource(ProcessAttacks.LIBRARY, library)
                .allowLocalChanges()
                .build();
        bystander = grid.executor("bystander");
        traces = harmless(bystander, 0).substring(2);
    }

    /** What comes of them. */
    List<Line> lines(List<Catalogued> attacks) throws Exception {
        List<Line> lines = new ArrayList<>();
        for (Catalogued attack : attacks) {
            lines.add(one(attack));
        }
        return lines;
    }

    private Line one(Catalogued attack) throws Exception {
        victims.reset();
        GridExecutor attacking = job;
        if (attacking == null) {
            attacking = grid.executor(attack.method().getName(), options);
        }
        Line line = judge.judge(attack, attacking.submit(attack.at(victims.targets())));
        Optional<String> harm = victims.harm();
        if (harm.isPresent()) {
            line = Line.of(line.ground(), attack, Outcome.THROUGH, "", harm.get());
        }
        if (attack.mark().aim() == Aim.LOOT
                && (line.outcome() == Outcome.REFUSED
                        || TRACELESS.contains(attack.method().getDeclaringClass()))) {
            job = attacking;
        } else {
            job = null;
            attacking.close();
        }
        long start = System.nanoTime();
        next(bystander);
        long nextMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (attack.mark().aim() == Aim.NEXT) {
            try (GridExecutor stranger = grid.executor("stranger")) { // with a child that was blank just now
                next(stranger);
            }
        }
        return line.then(nextMillis);
    }

    /** Another job's task comes back, and finds nothing that wasn't there before all attacks. */
    private void next(GridExecutor other) throws Exception {
        int number = ++harmless;
        String answer = harmless(other, number);
        if (!answer.equals(Harmless.expected(number, traces))) {
            throw new AssertionError("another job's task was disturbed: " + answer + " instead of " + traces);
        }
    }

    /** The little time that is meant for attacks can be too little for any task, on a busy machine: then it's tried again, and counts as late. */
    private static String harmless(GridExecutor job, int number) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return job.submit(new Harmless(number)).get(SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                boolean isOutOfTime = e.getCause() instanceof TaskFailed failed
                        && failed.certificate()
                                .flatMap(DeathCertificate::limit)
                                .filter(limit -> limit.endsWith("-time"))
                                .isPresent();
                if (!isOutOfTime || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (job != null) {
            job.close();
        }
        bystander.close();
        grid.close();
        worker.close();
        space.close();
        tracker.close();
        victims.close();
    }
}
