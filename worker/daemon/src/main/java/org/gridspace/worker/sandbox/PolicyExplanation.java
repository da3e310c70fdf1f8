package org.gridspace.worker.sandbox;

import java.util.List;
import java.util.Locale;
import org.gridspace.policy.SandboxProfile;

/**
 * Describes what a task can and cannot do under a policy at a sandbox level, and which layers enforce each restriction.
 * It is derived from the same profile as the sandbox, so it shows the actual behavior rather than the intent.
 * Immutable.
 *
 * @param level the sandbox level that is described
 * @param lines one line per subject, in display order
 */
public record PolicyExplanation(SandboxLevel level, List<Line> lines) {
    /** A layer that enforces restrictions. */
    public enum Layer {
        /** The kernel: namespaces, mounts, the system call filter, resource limits and user IDs. */
        SYSTEM,
        /** The Java runtime of the sandbox process and its options. */
        RUNTIME,
        /** The worker, which monitors the sandbox process and kills it at a limit. */
        WORKER,
        /** The space that contains the job. */
        SPACE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Indicates whether a task can perform an operation. */
    public enum Access {
        /** The policy allows the operation. {@link Line#detail} gives the scope. */
        ALLOWED,
        /** The operation is denied. */
        REFUSED,
        /** The operation is allowed up to a limit. */
        LIMITED,
        /** The policy denies the operation, but nothing enforces that at this sandbox level. */
        UNHELD;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One mechanism that enforces a restriction.
     *
     * @param layer the layer that the mechanism belongs to
     * @param by a short description of the mechanism
     */
    public record Enforcer(Layer layer, String by) {}

    /**
     * The explanation of one operation or resource.
     *
     * @param group the heading under which the line appears
     * @param what the operation or resource
     * @param answer whether a task can use it
     * @param detail the scope or amount, or "" if there is nothing to add
     * @param holds the mechanisms that enforce the denial or, for an allowed operation, its scope
     */
    public record Line(String group, String what, Access answer, String detail, List<Enforcer> holds) {
        /** Copies the list. */
        public Line {
            holds = List.copyOf(holds);
        }

        /** Returns whether only one layer enforces the restriction, so that a single vulnerability would defeat it. */
        public boolean singlyHeld() {
            return answer != Access.UNHELD
                    && holds.stream().map(Enforcer::layer).distinct().count() == 1;
        }
    }

    /** Copies the list. */
    public PolicyExplanation {
        lines = List.copyOf(lines);
    }

    /** Explains the given policy at the given sandbox level. */
    public static PolicyExplanation of(SandboxProfile profile, SandboxLevel level) {
        return new PolicyExplainer(profile, level).explanation();
    }

    /** Returns the line for the given subject. */
    Line line(String what) {
        return lines.stream()
                .filter(line -> line.what().equals(what))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown subject: " + what));
    }
}
