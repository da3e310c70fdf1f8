package org.gridspace.worker.sandbox;

import java.util.List;
import java.util.Locale;
import org.gridspace.policy.SandboxProfile;

/**
 * What a task can and can't do under a policy at a level, and which layer holds it to that: made from the same profile that
 * a sandbox is made from, so that it says what is and not what is meant. Immutable.
 *
 * @param level the level that it is about
 * @param lines one a subject, in an order for people
 */
public record Explanation(SandboxLevel level, List<Line> lines) {
    /** Who holds a task to something. */
    public enum Layer {
        /** The kernel: namespaces, mounts, the system call filter, resource limits, users. */
        SYSTEM,
        /** The JDK's security manager inside the child, with the policy's permissions. */
        MANAGER,
        /** What the child was started with: its Java runtime and that one's options. */
        RUNTIME,
        /** The worker, which watches, counts and kills. */
        WORKER,
        /** The space that a job lies in. */
        SPACE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What the answer to "can a task do this" is. */
    public enum Answer {
        /** Yes, as the policy grants it; {@link Line#detail} says how far. */
        ALLOWED,
        /** No. */
        REFUSED,
        /** Up to an amount. */
        LIMITED,
        /** The policy says no, and nothing at this level holds a task to it. */
        UNHELD;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One thing that holds.
     *
     * @param layer which layer it belongs to
     * @param by what it is, in a few words
     */
    public record Hold(Layer layer, String by) {}

    /**
     * One subject.
     *
     * @param group the heading that it belongs under
     * @param what the subject
     * @param answer whether a task can
     * @param detail how far, or how much; "" where the answer says all
     * @param holds what holds a task to the answer; if something is allowed, to no more than that
     */
    public record Line(String group, String what, Answer answer, String detail, List<Hold> holds) {
        /** Copies the list. */
        public Line {
            holds = List.copyOf(holds);
        }

        /** Whether one layer alone holds it, so that a hole in that one would be enough. */
        public boolean singlyHeld() {
            return answer != Answer.UNHELD
                    && holds.stream().map(Hold::layer).distinct().count() == 1;
        }
    }

    /** Copies the list. */
    public Explanation {
        lines = List.copyOf(lines);
    }

    /** What the policy means at that level. */
    public static Explanation of(SandboxProfile profile, SandboxLevel level) {
        return new Explainer(profile, level).explanation();
    }

    /** The line about a subject. */
    Line line(String what) {
        return lines.stream()
                .filter(line -> line.what().equals(what))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nothing is said about " + what));
    }
}
