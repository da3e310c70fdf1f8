package org.gridspace.code;

import java.util.function.BiFunction;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.travel.ResidentStep.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The code of one resident. A call can run the methods of objects that earlier calls have created, so it needs their
 * classes and static fields too. All residents of a job share processes, and therefore one growing set of classes, whose
 * latest jar serves all their calls. The residents of a job must be used by one thread at a time.
 */
public final class ResidentCode {
    private final OfJob job;

    /** The objects and lambdas that the factory and the updates may have put into the value. */
    private TaskClasses ofValue = TaskClasses.NONE;

    /** Whether the value may hold an object with unknown effects, such as a library's or an open stream. */
    private boolean mayHoldEffects;

    private TaskClasses ofLastCall = TaskClasses.NONE;
    private @Nullable Member lastLambda;

    /** The condition under which a factory or a call may run again. */
    public enum Replay {
        ALWAYS,
        /** Only a sandbox can rule out that it changes files or uses the network. */
        IF_CONFINED,
        NEVER
    }

    /** The classes of all accepted calls of a job. Thread-safe. */
    public static final class OfJob {
        private volatile TaskClasses all = TaskClasses.NONE;
    }

    /**
     * Adds classes to those that a task holds.
     *
     * @param key is the same for all tasks that are likely to end up with the same classes
     * @param ownsValues whether the task may leave its objects to later calls, whose code is not known yet
     * @param function gets the task's classes, and its method if it is a lambda
     */
    public record Widening(
            Object key, boolean ownsValues, BiFunction<TaskClasses, @Nullable Member, TaskClasses> function) {
        /** Adds nothing. */
        public static final Widening NONE = new Widening(Widening.class, false, (own, _) -> own);
    }

    public ResidentCode(OfJob job) {
        this.job = job;
    }

    /** Returns the widening with which to pack the next call. */
    public Widening ofCall(boolean ownsValues) {
        return new Widening(job, ownsValues, (own, lambda) -> {
            ofLastCall = own;
            lastLambda = lambda;
            return job.all.and(own);
        });
    }

    /** Adds the code of the call that was packed last, and returns whether a replay may run it again. */
    public Replay accept(TaskPacker packer, Class<?> program, Kind kind) {
        job.all = job.all.and(ofLastCall);
        TaskAnalysis code = packer.kindOf(ofValue.and(ofLastCall), ClassShippingRules.forTaskClass(program));
        boolean mayHaveEffects = mayHoldEffects || code.hasOutsideEffects() || code.usesLibraries();
        if (kind != Kind.READ) {
            ofValue = ofValue.and(code.leftBehind(lastLambda));
            mayHoldEffects = mayHaveEffects;
        }
        if (code.usesSpaceState() || kind != Kind.CREATE && code.hasOutsideEffects()) {
            return Replay.NEVER;
        }
        return mayHaveEffects ? Replay.IF_CONFINED : Replay.ALWAYS;
    }
}
