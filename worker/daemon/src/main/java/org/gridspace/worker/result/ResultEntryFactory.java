package org.gridspace.worker.result;

import java.io.IOException;
import net.jini.core.entry.Entry;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.worker.sandbox.SandboxProcessDiedException;
import org.gridspace.worker.sandbox.TaskReply;
import org.jspecify.annotations.Nullable;

/**
 * Creates the result entries that report the outcome of one task. Immutable.
 *
 * @param worker this worker's name
 */
public record ResultEntryFactory(QueuedTaskEntry task, String worker) {
    /** Creates the result of a task that returned, threw or could not be loaded. */
    public TaskResultEntry of(TaskReply reply, ResultAssembler parts) {
        if (reply instanceof TaskReply.Returned returned) {
            try {
                TaskResultEntry result = failure(Kind.RETURNED, null);
                parts.finish(returned.value(), result);
                return result;
            } catch (IOException e) {
                return failure(parts.isStorageAtFault() ? Kind.STORAGE_FAILED : Kind.FAILED, e.getMessage());
            }
        }
        if (reply instanceof TaskReply.Threw threw) {
            TaskResultEntry result = failure(Kind.THREW, threw.message());
            result.className = threw.className();
            result.stackTrace = threw.stackTrace();
            result.value = threw.serialized();
            parts.files().keepIfUsedBy(result.value);
            return result;
        }
        var notLoadable = (TaskReply.NotLoadable) reply;
        TaskResultEntry result = failure(Kind.NOT_LOADABLE, notLoadable.detail());
        result.className = notLoadable.className();
        return result;
    }

    /** Creates the result of a task whose sandbox process died. */
    public TaskResultEntry death(String what, SandboxProcessDiedException death) {
        TaskResultEntry result = failure(Kind.DIED, what + death.getMessage());
        result.limit = death.limit().orElse(null);
        result.measured = death.isMeasured();
        result.signal = death.signal().orElse(null);
        result.exitCode = result.signal == null && death.exitCode() >= 0 ? death.exitCode() : null;
        result.lastOutput = String.join("\n", death.lastOutput());
        result.lastHeartbeat = death.lastHeartbeat().toEpochMilli();
        result.ranMillis = death.ran().toMillis();
        result.stackTrace = death.taskTrace().orElse(null);
        return result;
    }

    /** Creates a result of the given kind that carries only a message. */
    public TaskResultEntry failure(Kind kind, @Nullable String message) {
        TaskResultEntry result = TaskResultEntry.of(task, kind);
        result.message = message;
        result.worker = worker;
        result.machine = FaultReporter.MACHINE;
        return result;
    }

    /**
     * Fills in the entry for which a subtask's parent waits.
     *
     * @param key null in an untrusted worker
     */
    public static Entry ofSubtask(SubtaskResultEntry own, long subtask, TaskResultEntry result, @Nullable JobKey key) {
        own.returned = Kind.RETURNED.toString().equals(result.kind);
        own.value = result.value;
        own.message = result.className == null ? result.message : result.className + ": " + result.message;
        if (key != null && result.value != null) {
            own.value = new TaskDataKey(key.taskDataKey()).sign(TaskDataKey.SUBTASK_RESULT, subtask, result.value);
        }
        return own;
    }
}
