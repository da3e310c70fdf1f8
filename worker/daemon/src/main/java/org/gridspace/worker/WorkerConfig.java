package org.gridspace.worker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.disk.ControlGroup;
import org.gridspace.job.OwnerSecret;
import org.gridspace.keys.Identity;
import org.gridspace.policy.Confinement;
import org.gridspace.policy.GrantedPath;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.WorkerLimits;
import org.gridspace.worker.lease.TaskLeasePolicy;
import org.gridspace.worker.sandbox.MachineMemory;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a worker. Immutable.
 *
 * @param network the network, which lists the worker's trackers
 * @param policy the Java policy file that tasks run under
 * @param slots the number of tasks that run at a time, 1 to {@value #MAX_SLOTS}
 * @param sandbox the required sandbox level; setting it also permits untrusted tasks to run at that level. If null, the
 *     worker uses the strongest level available and accepts untrusted tasks only at the full level.
 * @param secret the file that contains the user's secret, see {@link OwnerSecret}
 * @param hold the task lease duration, that is, how long a task stays with this worker without a renewal; at least 1
 *     second
 * @param isHoldFixed whether that duration also applies to recently started tasks, which otherwise may get shorter
 *     leases
 * @param memory the maximum memory of all sandbox processes together, in bytes. If it is too small for all slots, the
 *     number of slots is reduced and a warning is logged at startup.
 * @param rights the text of a policy to use instead of the file, or null to use the file
 * @param isPolicyNamed whether the user has named the policy or a grant. Unless {@code sandbox} is set, the worker then
 *     starts only if it can enforce the policy.
 * @param programSecret the secret of the program that started the worker to serve only that program, or null for any
 *     other worker. It replaces the file.
 * @param lending the terms on which the machine is made available
 * @param confinement how far tasks are kept from the machine; only a worker that serves one program may weaken it
 */
public record WorkerConfig(
        GridNetwork network,
        Path policy,
        int slots,
        @Nullable SandboxLevel sandbox,
        Path secret,
        Duration hold,
        boolean isHoldFixed,
        long memory,
        @Nullable String rights,
        boolean isPolicyNamed,
        @Nullable OwnerSecret programSecret,
        MachineSharingSettings lending,
        Confinement confinement)
        implements TaskAdmissionPolicy.Settings {
    /** Maximum number of slots of one worker. */
    public static final int MAX_SLOTS = WorkerLimits.MAX_SLOTS;

    /** The system property with which a program selects the sandbox level of the workers that it starts. */
    public static final String LEVEL_PROPERTY = "gridspace.sandbox.level";

    private static final Duration DEFAULT_TASK_LEASE = Duration.ofSeconds(10);

    /** Validates the number of slots, the task lease and the memory limit. */
    public WorkerConfig {
        if (slots < 1 || slots > MAX_SLOTS) {
            throw new IllegalArgumentException("a worker must have 1 to " + MAX_SLOTS + " slots, not " + slots);
        }
        if (confinement != Confinement.SANDBOX && programSecret == null) {
            throw new IllegalArgumentException("only a worker that serves one program can weaken the sandbox");
        }
        if (hold.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException(
                    "the task lease must be at least 1 second, not " + hold.toMillis() + " ms (--hold)");
        }
        if (memory < MachineMemory.MIN_BYTES) {
            throw new IllegalArgumentException(
                    "a worker's memory limit must be at least " + (MachineMemory.MIN_BYTES >> 20) + " MiB, not "
                            + memory + " bytes; write a size with a unit, such as 4g");
        }
    }

    /**
     * Returns the default configuration: one slot per core, the strongest available sandbox, task leases of 10 seconds,
     * and three quarters of the machine's memory.
     */
    public static WorkerConfig of(GridNetwork network, Path policy) {
        return draft(policy).in(network);
    }

    /**
     * Returns the default configuration for use before {@linkplain #in the network} is known. Calling this method does
     * not determine which credentials the process uses.
     */
    public static WorkerConfig draft(Path policy) {
        return new WorkerConfig(
                GridNetwork.loopback(Identity.ANONYMOUS),
                policy,
                Math.min(MAX_SLOTS, ControlGroup.availableProcessors()),
                null,
                OwnerSecret.localFile(),
                DEFAULT_TASK_LEASE,
                false,
                MachineMemory.threeQuarters(),
                null,
                !policy.equals(PolicyLocator.standard()),
                null,
                MachineSharingSettings.STANDARD,
                Confinement.SANDBOX);
    }

    /** Returns a copy for the given network that uses the secret file of the network's identity. */
    public WorkerConfig in(GridNetwork other) {
        return with(copy -> {
            copy.network = other;
            copy.secret = OwnerSecret.file(other.identity());
        });
    }

    /** Returns a copy with the given number of slots. */
    public WorkerConfig withSlots(int count) {
        return with(copy -> copy.slots = count);
    }

    /** Returns a copy with the given sandbox level. */
    public WorkerConfig withSandbox(@Nullable SandboxLevel level) {
        return with(copy -> copy.sandbox = level);
    }

    /** Returns a copy with the given file for the user's secret. */
    public WorkerConfig withSecret(Path file) {
        return with(copy -> copy.secret = file);
    }

    /** Returns a copy in which all task leases have the given duration. */
    public WorkerConfig withHold(Duration duration) {
        return with(copy -> {
            copy.hold = duration;
            copy.isHoldFixed = true;
        });
    }

    /** Returns a copy with the given memory limit for all sandbox processes together, in bytes. */
    public WorkerConfig withMemory(long bytes) {
        return with(copy -> copy.memory = bytes);
    }

    /** Returns a copy whose memory limit does not reduce the number of slots. */
    public WorkerConfig withMemoryForAllSlots() {
        return withMemory(memory * slots);
    }

    /** Returns a copy for a worker that serves only the program that starts it, at the level in {@link #LEVEL_PROPERTY} if that is set. */
    public WorkerConfig forOneProgram(OwnerSecret ownSecret) {
        String level = System.getProperty(LEVEL_PROPERTY);
        return with(copy -> {
            copy.programSecret = ownSecret;
            copy.sandbox = level == null ? sandbox : SandboxLevel.parse(level);
        });
    }

    /** Returns a copy that uses the given policy text instead of a policy file. */
    public WorkerConfig withRights(String text, boolean isNamed) {
        return with(copy -> {
            copy.rights = text;
            copy.isPolicyNamed = isNamed;
        });
    }

    /** Returns a copy with the given confinement, for a worker that {@linkplain #forOneProgram serves one program}. */
    public WorkerConfig withConfinement(Confinement other) {
        return with(copy -> {
            copy.sandbox = other == Confinement.NONE ? SandboxLevel.PROCESS : sandbox;
            copy.confinement = other;
        });
    }

    /** Returns a copy with the given lending terms. */
    public WorkerConfig withLending(MachineSharingSettings terms) {
        return with(copy -> copy.lending = terms);
    }

    private WorkerConfig with(Consumer<Copy> change) {
        var copy = new Copy();
        change.accept(copy);
        return new WorkerConfig(
                copy.network,
                copy.policy,
                copy.slots,
                copy.sandbox,
                copy.secret,
                copy.hold,
                copy.isHoldFixed,
                copy.memory,
                copy.rights,
                copy.isPolicyNamed,
                copy.programSecret,
                copy.lending,
                copy.confinement);
    }

    /** The components of this configuration, in a form that can be changed. */
    private final class Copy {
        GridNetwork network = network();
        Path policy = policy();
        int slots = slots();

        @Nullable
        SandboxLevel sandbox = sandbox();

        Path secret = secret();
        Duration hold = hold();
        boolean isHoldFixed = isHoldFixed();
        long memory = memory();

        @Nullable
        String rights = rights();

        boolean isPolicyNamed = isPolicyNamed();

        @Nullable
        OwnerSecret programSecret = programSecret();

        MachineSharingSettings lending = lending();
        Confinement confinement = confinement();
    }

    /**
     * Returns whether the worker serves only the program that started it, in which case it does not warn about refusing
     * other users' tasks.
     */
    @Override
    public boolean alone() {
        return programSecret != null;
    }

    @Override
    public OwnerSecret loadSecret() throws IOException {
        return programSecret != null ? programSecret : OwnerSecret.load(secret);
    }

    /**
     * Returns the task lease policy. Short leases are used unless the duration was set explicitly, the worker serves
     * only one program, or the policy file allows external side effects, which a rerun would repeat.
     */
    TaskLeasePolicy leasePolicy(SandboxProfile policy) {
        SandboxProfile profile =
                policy.owner() == null ? policy : policy.owner().profile();
        boolean isContained =
                profile.hosts().isEmpty() && profile.paths().stream().noneMatch(GrantedPath::writable);
        return new TaskLeasePolicy(hold.toMillis(), !isHoldFixed && isContained && !alone(), System::nanoTime);
    }

    /**
     * Reads and compiles the policy that defines what tasks may do.
     *
     * @throws PolicyProblem if the policy is invalid; the exception lists all problems
     */
    SandboxProfile profile() throws PolicyProblem {
        SandboxProfile profile = rights == null
                ? SandboxProfile.read(policy)
                : SandboxProfile.compile(PolicyFile.parse("the program's policy", rights));
        return profile.with(confinement);
    }

    /** Returns what tasks could do beyond a policy that must be enforced as written. */
    private Optional<String> excess(SandboxProfile profile, SandboxLevel level) {
        return isPolicyNamed && sandbox == null ? level.excess(profile) : Optional.empty();
    }

    /** Throws unless a sandbox enforces a policy that must be enforced as written. */
    void requireEnforced(SandboxProfile profile, Sandbox opened) throws PolicyProblem {
        Optional<String> excess = excess(profile, opened.level());
        if (excess.isPresent()) {
            throw new PolicyProblem(
                    profile.source(),
                    "cannot be enforced on this machine: tasks could " + excess.get()
                            + (opened.level().isolated() ? "" : " (" + String.join("; ", opened.missing()) + ")")
                            + ". To accept that, pass "
                            + (alone() ? "-D" + LEVEL_PROPERTY + "=" : "--sandbox ") + opened.level());
        }
    }
}
