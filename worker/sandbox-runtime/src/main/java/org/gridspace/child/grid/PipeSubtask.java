package org.gridspace.child.grid;

import java.lang.ref.Reference;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import net.jini.core.entry.Entry;
import org.gridspace.child.protocol.AskPort;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobSpaceException.Happened;
import org.gridspace.task.JobSpaceException.Reason;
import org.gridspace.task.Subtask;
import org.gridspace.task.SubtaskFailed;
import org.gridspace.task.SubtaskResult;
import org.gridspace.task.heap.Mentions;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/**
 * A subtask at its parent's. Whoever waits for it takes it back from the space, and runs it, unless a worker has it; then the take waits until
 * that worker has either put its result there, in the moment in which the task goes, or lost the task. If there is neither task nor result, both
 * have outstayed their lease: then it is run here, too. So a wait ends if the tasks that run end, and those depend on nothing but subtasks of
 * their own. Thread-safe.
 */
final class PipeSubtask<T extends @Nullable Object> implements Subtask<T> {
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    private final PipeSpace space;
    private final byte[] task;
    private final long number;
    private final Runnable ended;
    private @Nullable Outcome outcome; // guarded by this

    /** Either a value or what was thrown. */
    private record Outcome(@Nullable Object value, @Nullable Throwable thrown) {}

    /**
     * One that has been submitted.
     *
     * @param number the space's name for it, 0 if it isn't there
     * @param ended called when its outcome is here
     */
    PipeSubtask(PipeSpace space, byte[] task, long number, Runnable ended) {
        this.ended = ended;
        this.space = space;
        this.task = task;
        this.number = number;
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // it is a copy of what the task returned, null too where T may be
    public synchronized T get() throws ExecutionException {
        Outcome known = outcome;
        if (known == null) {
            known = isOthers() ? fromSpace() : runHere();
            outcome = known;
            ended.run();
        }
        if (known.thrown() != null) {
            throw new ExecutionException(known.thrown());
        }
        return (T) known.value();
    }

    /** Whether there is no task to be had any more; waits while a worker has it. */
    private boolean isOthers() {
        return number != 0 && space.find(MatchKind.TAKE_IF_EXISTS, template(), Long.MAX_VALUE) == null;
    }

    private Entry template() {
        return LaterTaskEntry.isSubtask(number)
                ? LaterTaskEntry.subtask(space.jobId(), number)
                : TaskEntry.subtask(space.jobId(), number);
    }

    private Outcome fromSpace() {
        Optional<SubtaskResult> found = space.takeIfExists(SubtaskResult.template(space.jobId(), number), FOREVER);
        return found.isPresent() ? read(found.get()) : runHere();
    }

    private Outcome read(SubtaskResult result) {
        byte[] bytes = result.value;
        Object value = bytes == null ? null : Mentions.ofResult(() -> object(bytes));
        if (Boolean.TRUE.equals(result.returned)) {
            return new Outcome(value, null);
        }
        return new Outcome(
                null, value instanceof Throwable thrown ? thrown : new SubtaskFailed(String.valueOf(result.message)));
    }

    private @Nullable Object object(byte[] bytes) {
        try {
            return space.link().asker().port().read(bytes);
        } catch (Exception e) { // the job's code runs
            throw new JobSpaceException(
                    Reason.UNREADABLE, Happened.NO, "a subtask's result that can't be read: " + e, e);
        }
    }

    /** Works on copies, as anywhere else. */
    private Outcome runHere() {
        try {
            AskPort port = space.link().asker().port();
            Object value = port.call((GridCallable<?>) States.state(task));
            Object copy = value == null ? null : object(new Mentions().writing(() -> port.write(value)));
            Reference.reachabilityFence(value); // until the copy has its shared objects
            return new Outcome(copy, null);
        } catch (VirtualMachineError e) {
            throw e; // this process is at its end, not the subtask
        } catch (Throwable e) { // a task may throw anything, and all of it is its outcome
            return new Outcome(null, e);
        }
    }
}
