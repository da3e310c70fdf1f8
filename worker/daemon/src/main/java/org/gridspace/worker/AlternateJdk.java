package org.gridspace.worker;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.sandbox.runtime.image.Jdk;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * An additional JDK on this machine, newer than the worker's default JDK. It runs the tasks that are compiled for a
 * newer Java version. Its runtime image is built and its sandbox is opened when the first such task arrives.
 * Thread-safe.
 */
final class AlternateJdk implements TaskJdk, AutoCloseable {
    private static final Logger LOG = System.getLogger(AlternateJdk.class.getName());

    private final Jdk jdk;
    private final int after;
    private final Sandbox usual;
    private final WorkerConfig config;
    private final SandboxLevel level;
    private final TaskAdmissionPolicy admission;
    private final Runnable onProblem;
    private final ReentrantLock opening = new ReentrantLock();

    @GuardedBy("opening")
    private @Nullable Sandbox sandbox;

    private volatile @Nullable String problem;
    private volatile boolean closed;

    private AlternateJdk(
            Jdk jdk, int after, Sandbox usual, SandboxLevel level, WorkerConfig config, Runnable onProblem) {
        this.jdk = jdk;
        this.onProblem = onProblem;
        this.after = after;
        this.usual = usual;
        this.level = level;
        this.config = config;
        this.admission = TaskAdmissionPolicy.quietly(level, usual.containsUntrusted(), config);
    }

    /**
     * Selects the newest installed JDK in addition to the default one, if it is newer.
     *
     * @param onProblem called when that JDK turns out to be unusable
     */
    static List<AlternateJdk> select(List<Jdk> installed, Sandbox usual, WorkerConfig config, Runnable onProblem) {
        return installed.isEmpty() || installed.getLast().feature() <= usual.java()
                ? List.of()
                : List.of(new AlternateJdk(installed.getLast(), usual.java(), usual, usual.level(), config, onProblem));
    }

    @Override
    public int feature() {
        return jdk.feature();
    }

    @Override
    public int from() {
        return after + 1;
    }

    @Override
    public boolean isUsable() {
        return problem == null;
    }

    @Override
    public TaskAdmissionPolicy admission() {
        return admission;
    }

    @Override
    public Sandbox sandbox() throws IOException {
        opening.lock();
        try {
            if (closed || problem != null) {
                throw new IOException(closed ? "the worker is shutting down" : problem);
            }
            Sandbox open = sandbox;
            if (open == null) {
                open = open();
                sandbox = open;
            }
            closeIfOver();
            return open;
        } finally {
            opening.unlock();
        }
    }

    private Sandbox open() throws IOException {
        LOG.log(
                Level.INFO,
                "Opening a sandbox on Java " + jdk.feature() + " (" + jdk.home()
                        + ") for the first task that needs it");
        try {
            return usual.openForJdk(config.profile(), level, jdk);
        } catch (PolicyProblem | IOException e) {
            problem = "Java " + jdk.feature() + " cannot be used for tasks: " + e.getMessage();
            LOG.log(Level.WARNING, problem);
            onProblem.run();
            throw new IOException(problem, e);
        }
    }

    @GuardedBy("opening")
    private void closeIfOver() {
        if (closed && sandbox != null) {
            sandbox.close();
        }
    }

    /** Closes the sandbox. Does not wait for a sandbox that is being opened; the opening thread closes it. */
    @Override
    public void close() {
        closed = true;
        if (opening.tryLock()) {
            try {
                closeIfOver();
            } finally {
                opening.unlock();
            }
        }
    }
}
