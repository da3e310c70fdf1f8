package org.gridspace.worker.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.gridspace.disk.Os;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.ThanksEntry;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * Decides which users' tasks a worker accepts. Below the full sandbox level, untrusted tasks are accepted only if the
 * level was set explicitly ({@code WorkerConfig.sandbox}). If untrusted tasks are not accepted, the worker asks the
 * space only for tasks that name its own user as their owner, and runs only the tasks that prove this ownership.
 * Immutable, thread-safe.
 */
public final class TaskAdmissionPolicy {
    private static final Logger LOG = System.getLogger(TaskAdmissionPolicy.class.getName());

    private final SandboxDemand level;
    private final boolean acceptsUntrusted;
    private final boolean isAlone;
    private final @Nullable OwnerSecret secret;

    /** The part of a worker's configuration that decides whose tasks it accepts. */
    public interface Settings {
        /** Returns the sandbox level that was set explicitly, or null. */
        @Nullable
        SandboxLevel sandbox();

        /** Returns whether the worker serves only the program that started it. */
        boolean alone();

        /** Returns the file of the owner's secret. */
        Path secret();

        /** Returns the secret by which the worker recognizes its owner's tasks. */
        OwnerSecret loadSecret() throws IOException;
    }

    private TaskAdmissionPolicy(
            SandboxDemand level, boolean acceptsUntrusted, boolean isAlone, @Nullable OwnerSecret secret) {
        this.level = level;
        this.acceptsUntrusted = acceptsUntrusted;
        this.isAlone = isAlone;
        this.secret = secret;
    }

    /**
     * Creates the policy for the sandbox level that was reached, and logs it.
     *
     * @param held whether that level enforces the whole policy file against untrusted tasks; if not, no command-line
     *     option admits them
     */
    public static TaskAdmissionPolicy at(SandboxLevel level, boolean held, List<String> missing, Settings config) {
        OwnerSecret secret = null;
        try {
            secret = config.loadSecret();
        } catch (IOException e) {
            LOG.log(Level.WARNING, unreadable(config.secret(), e));
        }
        boolean acceptsUntrusted = held && areUntrustedAccepted(level, config);
        String more = missing.isEmpty() ? "" : "; why the level is not higher: " + String.join("; ", missing);
        if (acceptsUntrusted) {
            LOG.log(Level.INFO, "Sandbox level " + level + ": accepting tasks from all users");
        } else if (config.alone()) {
            LOG.log(Level.INFO, "Sandbox level " + level + ": accepting only this user's own tasks" + more);
        } else {
            LOG.log(
                    Level.WARNING,
                    "Sandbox level " + level + ": accepting "
                            + (secret == null
                                    ? "no tasks, because this user's own tasks cannot be identified"
                                    : "only this user's own tasks")
                            + "; tasks of other users are refused (" + whyUntrustedRefused(level, held) + ")" + more);
        }
        return new TaskAdmissionPolicy(strongestDemandMet(level), acceptsUntrusted, config.alone(), secret);
    }

    private static String whyUntrustedRefused(SandboxLevel level, boolean held) {
        if (!Os.isLinux()) {
            return "isolating and limiting them requires Linux, but this is " + Os.describe();
        }
        return held
                ? "use --sandbox " + level + " to accept them"
                : "this policy cannot be enforced for untrusted tasks at this level";
    }

    /** Creates the policy for tasks that run at a level other than the worker's default one, without logging it. */
    public static TaskAdmissionPolicy quietly(SandboxLevel level, boolean held, Settings config) {
        OwnerSecret secret = null;
        try {
            secret = config.loadSecret();
        } catch (IOException e) {
            LOG.log(
                    Level.DEBUG,
                    "Cannot read the owner secret; no job is recognized as this user's own",
                    e); // reported at startup
        }
        boolean acceptsUntrusted = held && areUntrustedAccepted(level, config);
        return new TaskAdmissionPolicy(strongestDemandMet(level), acceptsUntrusted, config.alone(), secret);
    }

    /**
     * Returns a policy that accepts every task at any demanded sandbox level, for a program that runs its own tasks in
     * process.
     */
    public static TaskAdmissionPolicy ofAll() {
        return new TaskAdmissionPolicy(SandboxDemand.FULL, true, true, null);
    }

    /** A program's private worker can read that program's files, so it does not accept tasks of other users. */
    private static boolean areUntrustedAccepted(SandboxLevel level, Settings config) {
        return !config.alone() && (level == SandboxLevel.FULL || config.sandbox() != null);
    }

    /** Returns a message that explains the effect of an unreadable secret file and how to fix it. */
    static String unreadable(Path file, IOException e) {
        String why =
                e instanceof FileSystemException known && known.getReason() != null ? known.getReason() : e.toString();
        return "No job is recognized as this user's own, because the owner secret, " + file + ", cannot be read: " + why
                + ". The file must belong to this user and be readable by nobody else (chmod 600)."
                + " If you remove it, a new one is created at the next start";
    }

    /** Returns the strongest sandbox demand that the given level satisfies. */
    private static SandboxDemand strongestDemandMet(SandboxLevel level) {
        return switch (level) {
            case FULL -> SandboxDemand.FULL;
            case OS -> SandboxDemand.OS;

            case PROCESS -> SandboxDemand.PROCESS;
        };
    }

    /** Returns whether tasks of all users are accepted. */
    public boolean acceptsUntrusted() {
        return acceptsUntrusted;
    }

    /** Returns whether a program started this worker for itself, as {@code Grid.local} does. */
    public boolean isProgramsOwn() {
        return isAlone;
    }

    /** Returns the secret of this worker's user, or null if there is none. */
    public @Nullable OwnerSecret secret() {
        return secret;
    }

    /** Returns the owner ID that this user's job entries carry, or an empty string if it is unknown. */
    public String owner() {
        return secret == null ? "" : secret.owner();
    }

    /** Returns the description that the worker advertises for a Java version that is subject to this policy. */
    OfferedJava offer(int java) {
        return new OfferedJava(java, level, acceptsUntrusted);
    }

    /** Returns the template for taking tasks from a space, or empty if no task can be accepted. */
    public Optional<QueuedTaskEntry> template() {
        if (!acceptsUntrusted && secret == null) {
            return Optional.empty();
        }
        var template = new QueuedTaskEntry();
        // Where no other owner's tasks are expected, refusing them is cheaper than matching on the owner.
        template.owner = acceptsUntrusted || isAlone || secret == null ? null : secret.owner();
        template.offer(level);
        return Optional.of(template);
    }

    /** Returns whether this worker's user issued the entry. */
    public boolean isOwn(ThanksEntry thanks) {
        return secret != null && MessageDigest.isEqual(thanks.proof, secret.proof(thanks));
    }

    /** Returns whether tasks of the given job may run on this worker. */
    public boolean takes(JobDescriptor job) {
        return (acceptsUntrusted || job.isOwn())
                && SandboxDemand.of(String.valueOf(job.spec().sandbox))
                        .filter(demand -> demand.isMetBy(level))
                        .isPresent();
    }

    /**
     * Returns why a task that matched the template must not run on any worker (it is forged or malformed), or empty if
     * it may run.
     *
     * @param isOwn whether this worker's owner has provably written the task
     */
    public Optional<String> refusal(QueuedTaskEntry task, boolean isOwn) {
        if (task.task == null || task.code == null || task.owner == null || task.sandbox == null) {
            return Optional.of("the task's entry is incomplete");
        }
        Optional<SandboxDemand> demand = SandboxDemand.of(task.sandbox);
        if (demand.isEmpty() || !demand.get().isMetBy(level)) {
            return Optional.of(
                    "the task requires sandbox level " + task.sandbox + ", but reached a worker with level " + level);
        }
        if (!acceptsUntrusted && !isOwn) {
            return Optional.of(
                    isAlone
                            ? "this grid is private to one program and accepts only tasks of that program's user"
                            : "this worker accepts only its own user's tasks, and cannot verify that this task is one");
        }
        return Optional.empty();
    }
}
