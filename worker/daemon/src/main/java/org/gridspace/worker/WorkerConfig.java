package org.gridspace.worker;

import java.nio.file.Path;
import java.time.Duration;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.disk.ControlGroup;
import org.gridspace.job.OwnerSecret;
import org.gridspace.policy.GrantedPath;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * How a worker is to run. Immutable.
 *
 * @param network where its trackers are
 * @param policy the Java policy file that tasks run under
 * @param slots how many tasks run at a time, 1 to {@value #MAX_SLOTS}
 * @param sandbox the level that must be reached, which is also the word that strangers' tasks may run at it; null takes the
 *     strongest that this machine gives, and strangers' tasks only at the full level
 * @param secret the file with its user's secret, see {@link OwnerSecret}
 * @param hold how long a task stays this worker's without a sign of life, 1 second or more
 * @param isHoldFixed whether that is so for young tasks, too, which otherwise may be held more briefly
 * @param memory the most memory, in bytes, that all children together may take; where it's too small for the slots, there are
 *     fewer of them, which is said at the start
 * @param rights the text of a policy, in place of the file; null for the file
 * @param alone whether it meets tasks of nobody but the program that has started it, so that refusing others' is no news
 * @param lending on which terms its machine is lent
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
        boolean alone,
        Lending lending) {
    /** Most slots of one worker. */
    public static final int MAX_SLOTS = 512;

    private static final Duration USUAL_HOLD = Duration.ofSeconds(10);

    /** Checks the bounds. */
    public WorkerConfig {
        if (slots < 1 || slots > MAX_SLOTS) {
            throw new IllegalArgumentException("a worker has 1 to " + MAX_SLOTS + " slots, not " + slots);
        }
        if (hold.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("a hold lasts 1 second or more, not " + hold);
        }
        if (memory < MachineMemory.LEAST) {
            throw new IllegalArgumentException("a worker's children have " + (MachineMemory.LEAST >> 20)
                    + " MiB of memory or more, not " + memory + " bytes");
        }
    }

    /** One slot a processor, the strongest sandbox there is, holds of 10 seconds, three quarters of the machine's memory. */
    public static WorkerConfig of(GridNetwork network, Path policy) {
        return draft(policy).in(network);
    }

    /** The same before it's known {@linkplain #in where}: this doesn't settle which keys the process has. */
    public static WorkerConfig draft(Path policy) {
        return new WorkerConfig(
                GridNetwork.loopback(),
                policy,
                Math.min(MAX_SLOTS, ControlGroup.availableProcessors()),
                null,
                OwnerSecret.localFile(),
                USUAL_HOLD,
                false,
                MachineMemory.threeQuarters(),
                null,
                false,
                Lending.STANDARD);
    }

    /** The same as a member of that network, with the secret that this process has now. */
    public WorkerConfig in(GridNetwork other) {
        return new WorkerConfig(
                other,
                policy,
                slots,
                sandbox,
                OwnerSecret.defaultFile(),
                hold,
                isHoldFixed,
                memory,
                rights,
                alone,
                lending);
    }

    /** The same with that many slots. */
    public WorkerConfig withSlots(int count) {
        return new WorkerConfig(
                network, policy, count, sandbox, secret, hold, isHoldFixed, memory, rights, alone, lending);
    }

    /** The same with that sandbox. */
    public WorkerConfig withSandbox(@Nullable SandboxLevel level) {
        return new WorkerConfig(
                network, policy, slots, level, secret, hold, isHoldFixed, memory, rights, alone, lending);
    }

    /** The same with that file for the user's secret. */
    public WorkerConfig withSecret(Path file) {
        return new WorkerConfig(
                network, policy, slots, sandbox, file, hold, isHoldFixed, memory, rights, alone, lending);
    }

    /** The same with all holds that long. */
    public WorkerConfig withHold(Duration duration) {
        return new WorkerConfig(
                network, policy, slots, sandbox, secret, duration, true, memory, rights, alone, lending);
    }

    /** The same with that ceiling on the memory of all children together, in bytes. */
    public WorkerConfig withMemory(long bytes) {
        return new WorkerConfig(
                network, policy, slots, sandbox, secret, hold, isHoldFixed, bytes, rights, alone, lending);
    }

    /** The same for a program that nobody else gives tasks to. */
    public WorkerConfig forOneProgram() {
        return new WorkerConfig(
                network, policy, slots, sandbox, secret, hold, isHoldFixed, memory, rights, true, lending);
    }

    /** The same with a policy that is in no file. */
    public WorkerConfig withRights(String text) {
        return new WorkerConfig(
                network, policy, slots, sandbox, secret, hold, isHoldFixed, memory, text, alone, lending);
    }

    /** The same on these terms. */
    public WorkerConfig withLending(Lending terms) {
        return new WorkerConfig(
                network, policy, slots, sandbox, secret, hold, isHoldFixed, memory, rights, alone, terms);
    }

    /** Holds may be brief unless their length was chosen, or a task under that policy could do something outside that is done twice then. */
    Holds holds(SandboxProfile profile) {
        boolean isContained =
                profile.hosts().isEmpty() && profile.paths().stream().noneMatch(GrantedPath::writable);
        return new Holds(hold.toMillis(), !isHoldFixed && isContained && !alone, System::nanoTime);
    }

    /**
     * What tasks may do.
     *
     * @throws PolicyProblem with all that is wrong with the policy
     */
    SandboxProfile profile() throws PolicyProblem {
        return rights == null
                ? SandboxProfile.read(policy)
                : SandboxProfile.compile(PolicyFile.parse("the program's policy", rights));
    }
}
