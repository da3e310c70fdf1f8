package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.gridspace.disk.Os;
import org.gridspace.job.JobEntry;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.TaskEntry;
import org.gridspace.job.ThanksEntry;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * Whose tasks a worker takes. Below the full level, strangers' tasks need an explicit word ({@link WorkerConfig#sandbox});
 * without it the worker asks the space only for tasks that name its own user as their owner, and runs none that this user's
 * secret doesn't prove. Immutable, thread-safe.
 */
final class Admission {
    private static final Logger LOG = System.getLogger(Admission.class.getName());

    private final SandboxDemand level;
    private final boolean strangers;
    private final boolean isAlone;
    private final @Nullable OwnerSecret secret;

    private Admission(SandboxDemand level, boolean strangers, boolean isAlone, @Nullable OwnerSecret secret) {
        this.level = level;
        this.strangers = strangers;
        this.isAlone = isAlone;
        this.secret = secret;
    }

    /**
     * The rules at the level that was reached, said once in the log.
     *
     * @param held whether a stranger's task is held to all of the policy there; if not, no word on the command line lets one in
     */
    static Admission at(SandboxLevel level, boolean held, List<String> missing, WorkerConfig config) {
        OwnerSecret secret = null;
        try {
            secret = OwnerSecret.load(config.secret());
        } catch (IOException e) {
            LOG.log(Level.WARNING, unreadable(config.secret(), e));
        }
        boolean strangers = held && areStrangersTaken(level, config, secret);
        String more = missing.isEmpty() ? "" : "; for a higher level: " + String.join("; ", missing);
        if (strangers) {
            LOG.log(Level.INFO, "Sandbox level " + level + ": takes anybody's tasks");
        } else if (config.alone() && secret != null) {
            LOG.log(Level.INFO, "Sandbox level " + level + ": takes only this user's own tasks" + more);
        } else {
            LOG.log(
                    Level.WARNING,
                    "Sandbox level " + level + ": takes "
                            + (secret == null
                                    ? "no tasks, as it can't tell this user's own"
                                    : "only this user's own tasks")
                            + ", refusing strangers' ("
                            + whyNoStrangers(level, held)
                            + ")"
                            + more);
        }
        return new Admission(meets(level), strangers, config.alone(), secret);
    }

    private static String whyNoStrangers(SandboxLevel level, boolean held) {
        if (!Os.isLinux()) {
            return "only Linux has the walls and limits that hold them, and this is " + Os.other();
        }
        return held
                ? "--sandbox " + level + " would take them"
                : "they would not be held to this policy; strict.policy has Java's own layer, which can";
    }

    /** The same rules for tasks that run at another level than most of the worker's, without a word in the log. */
    static Admission quietly(SandboxLevel level, boolean held, WorkerConfig config) {
        OwnerSecret secret = null;
        try {
            secret = OwnerSecret.load(config.secret());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "No job counts as this user's own", e); // said at the start
        }
        boolean strangers = held && areStrangersTaken(level, config, secret);
        return new Admission(meets(level), strangers, config.alone(), secret);
    }

    /** For a program that runs its tasks itself: whatever they demand, there's nobody to keep them from. */
    static Admission ofAll() {
        return new Admission(SandboxDemand.FULL, true, true, null);
    }

    /** A program's own worker sees that program's files: there nobody else has any business. */
    private static boolean areStrangersTaken(SandboxLevel level, WorkerConfig config, @Nullable OwnerSecret secret) {
        return !(config.alone() && secret != null) && (level == SandboxLevel.FULL || config.sandbox() != null);
    }

    /** What it means that the secret can't be had, and what to do. */
    static String unreadable(Path file, IOException e) {
        String why =
                e instanceof FileSystemException known && known.getReason() != null ? known.getReason() : e.toString();
        return "No job counts as this user's own, as the secret that would prove it, " + file + ", can't be had: " + why
                + ". Its owner must be this user, and nobody else may read it (chmod 600); if it is removed, a new one"
                + " is made at the next start";
    }

    /** The strongest demand that a level meets. */
    private static SandboxDemand meets(SandboxLevel level) {
        return switch (level) {
            case FULL -> SandboxDemand.FULL;
            case OS -> SandboxDemand.OS;
            case JVM -> SandboxDemand.JVM;
            case PROCESS -> SandboxDemand.PROCESS;
        };
    }

    /** Whether anybody's tasks are taken. */
    boolean strangers() {
        return strangers;
    }

    /** Returns whether a program started this worker for itself, as {@code Grid.local} does. */
    boolean isProgramsOwn() {
        return isAlone;
    }

    /** This user, as the entries of his jobs name him; empty if that can't be told. */
    String owner() {
        return secret == null ? "" : secret.owner();
    }

    /** What is to be known of a Java on which these rules hold. */
    OfferedJava offer(int java) {
        return new OfferedJava(java, level, strangers);
    }

    /** What to ask a space for; empty if no task at all can be admitted. */
    Optional<TaskEntry> template() {
        if (!strangers && secret == null) {
            return Optional.empty();
        }
        var template = new TaskEntry();
        // Where there should be no others, it costs less to refuse them than to look for one's own.
        template.owner = strangers || isAlone || secret == null ? null : secret.owner();
        template.offer(level);
        return Optional.of(template);
    }

    /** Whether this worker's user has written the task. */
    boolean isOwn(TaskEntry task) {
        return secret != null && secret.isProvenBy(task);
    }

    /** Whether he has said these thanks. */
    boolean isOwn(ThanksEntry thanks) {
        return secret != null && MessageDigest.isEqual(thanks.proof, secret.proof(thanks));
    }

    /** Whether tasks of that job may run here. */
    boolean takes(JobEntry job) {
        return (strangers || secret != null && secret.isProvenBy(job))
                && SandboxDemand.of(String.valueOf(job.sandbox))
                        .filter(demand -> demand.isMetBy(level))
                        .isPresent();
    }

    /** The secret of this worker's user, if he has written the task. */
    @Nullable
    OwnerSecret ownerOf(TaskEntry task) {
        return isOwn(task) ? secret : null;
    }

    /** Proves a task that this worker writes for another one, if that was proven itself: it is as much this user's as that. */
    void prove(TaskEntry task, TaskEntry parent) {
        if (isOwn(parent) && secret != null) {
            task.proof = secret.proof(task);
        }
    }

    /**
     * Why a task that matched must not run here, nor anywhere: a forgery, or malformed.
     *
     * @param isOwn what {@link #isOwn} has said of it
     */
    Optional<String> refusal(TaskEntry task, boolean isOwn) {
        if (task.task == null || task.code == null || task.owner == null || task.sandbox == null) {
            return Optional.of("the task's entry is incomplete");
        }
        Optional<SandboxDemand> demand = SandboxDemand.of(task.sandbox);
        if (demand.isEmpty() || !demand.get().isMetBy(level)) {
            return Optional.of(
                    "the task demands the sandbox level " + task.sandbox + ", and came to one of level " + level);
        }
        if (!strangers && !isOwn) {
            return Optional.of(
                    isAlone
                            ? "this grid is a program's own, and takes its user's tasks only"
                            : "the task names an owner who did not write it");
        }
        return Optional.empty();
    }
}
