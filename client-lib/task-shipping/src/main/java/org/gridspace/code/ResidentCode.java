package org.gridspace.code;

import java.util.function.UnaryOperator;

/**
 * The code of one resident. A call can run the methods of objects that earlier calls have created, so it needs their
 * classes and static fields too. All residents of a job share processes, and therefore one growing set of classes, whose
 * latest jar serves all their calls. The residents of a job must be used by one thread at a time.
 */
public final class ResidentCode {
    private final OfJob job;

    /** The classes of the factory and the updates, which may have put objects into the value. */
    private TaskClasses ofValue = TaskClasses.NONE;

    private TaskClasses ofLastCall = TaskClasses.NONE;

    /** Adds the classes of all accepted calls of a job to those of a task. Thread-safe. */
    public static final class OfJob {
        private volatile TaskClasses all = TaskClasses.NONE;

        /** Returns the widening for a task that adds no code of the program. */
        public Widening unchanged() {
            return new Widening(this, false, own -> own.and(all));
        }
    }

    /**
     * Adds classes to those that a task holds.
     *
     * @param key is the same for all tasks that are likely to end up with the same classes
     * @param ownsValues whether the task may leave its objects to later calls, whose code is not known yet
     */
    public record Widening(Object key, boolean ownsValues, UnaryOperator<TaskClasses> function) {}

    public ResidentCode(OfJob job) {
        this.job = job;
    }

    /** Returns the widening with which to pack the next call. */
    public Widening ofCall(boolean ownsValues) {
        return new Widening(job, ownsValues, own -> {
            ofLastCall = own;
            return own.and(job.all);
        });
    }

    /**
     * Adds the code of the call that was packed last, and returns whether a replay may run it again. It must not reach
     * the state of the space. Unless it is the factory, it must not write files, connect or start programs either.
     */
    public boolean accept(TaskPacker packer, Class<?> program, boolean isFactory, boolean isUpdate) {
        TaskClasses reachable = ofLastCall.and(ofValue);
        ofValue = isFactory || isUpdate ? reachable : ofValue;
        job.all = job.all.and(ofLastCall);
        TaskAnalysis code = packer.kindOf(reachable, ClassShippingRules.forTaskClass(program));
        return !code.usesSpaceState() && (isFactory || !code.hasOutsideEffects());
    }
}
