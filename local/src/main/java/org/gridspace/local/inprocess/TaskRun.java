package org.gridspace.local.inprocess;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.TaskEntry;
import org.gridspace.local.inprocess.reading.TaskReader;
import org.gridspace.task.JobSpace;
import org.gridspace.task.SubtaskResult;
import org.gridspace.task.heap.Mentions;
import org.gridspace.travel.TaskParts;
import org.jspecify.annotations.Nullable;

/** One task from its bytes to its result's, on a thread of this process. Thread-safe. */
final class TaskRun implements Runnable {
    private static final long RESULT_LEASE_MILLIS = TimeUnit.MINUTES.toMillis(5);

    /** The job of a task that names none, and so can do nothing with the space. */
    private static final UUID NOBODYS = new UUID(0, 0);

    private final ThreadWorker worker;
    private final Held<TaskEntry> held;
    private final TaskEntry entry;
    private final Family family;
    private final ScopedPort port;
    private @Nullable PendingMatch<ControlEntry> cancelling; // guarded by this, as all below
    private @Nullable Thread thread;
    private boolean over;

    TaskRun(ThreadWorker worker, Held<TaskEntry> held) {
        this.worker = worker;
        this.held = held;
        this.entry = held.entry();
        this.family = new Family(entry);
        Integer number = entry.subtask == null ? entry.number : entry.root;
        UUID job = Objects.requireNonNullElse(entry.job, NOBODYS);
        this.port = new ScopedPort(
                new TaskName(job, number == null ? 0 : number),
                () -> held.openScope("job", RESULT_LEASE_MILLIS).join(),
                family,
                new OwnFiles(worker.client(), job),
                reading());
    }

    /** Of what its job's code has shared. */
    private ScopedPort.Reading reading() {
        return new ScopedPort.Reading() {
            @Override
            public @Nullable Object read(byte[] bytes) throws IOException, ClassNotFoundException {
                return TaskReader.read(bytes, worker.classesOf(entry.code), worker.lambdas());
            }

            @Override
            public Class<?> program(String type) {
                try {
                    return Class.forName(type, false, worker.classesOf(entry.code));
                } catch (ClassNotFoundException e) {
                    throw new IllegalArgumentException("a shared object's class isn't here: " + type, e);
                }
            }
        };
    }

    @Override
    public void run() {
        Thread own = Thread.currentThread();
        ClassLoader before = own.getContextClassLoader();
        ClassLoader program = worker.classesOf(entry.code);
        if (!begin(own)) {
            return;
        }
        JobSpace space = worker.spaces().of(port);
        own.setContextClassLoader(program);
        RunningTask.begin(space);
        try {
            finish(outcome(program));
        } finally {
            RunningTask.end(space);
            own.setContextClassLoader(before);
            leave();
        }
    }

    private synchronized boolean begin(Thread own) {
        if (over) {
            return false;
        }
        thread = own;
        if (entry.job != null && entry.number != null) {
            cancelling = worker.client().read(ControlEntry.cancelTask(entry.job, entry.number), Long.MAX_VALUE);
            cancelling.future().thenAccept(word -> word.ifPresent(found -> cancel()));
        }
        return true;
    }

    /** From now on the thread is another task's. */
    private synchronized void leave() {
        thread = null;
        Thread.interrupted();
    }

    private ResultEntry outcome(ClassLoader program) {
        Object body;
        try {
            byte[] task = entry.task == null ? new byte[0] : entry.task;
            body = TaskParts.are(task)
                    ? ObjectsOfTask.read(task, program, entry.number == null ? 0 : entry.number)
                    : TaskReader.read(task, program, worker.lambdas());
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            ResultEntry result = result(Kind.NOT_LOADABLE, e.toString());
            result.className = e.getMessage();
            return result;
        }
        try {
            Object value = null;
            if (body instanceof Callable<?> callable) {
                value = callable.call();
            } else if (body instanceof Runnable runnable) {
                runnable.run();
            }
            byte[] bytes = bytes(value);
            if (bytes.length > TaskEntry.MAX_BYTES) {
                return result(
                        Kind.FAILED,
                        "the task's result has " + bytes.length + " bytes; at most " + TaskEntry.MAX_BYTES + " travel");
            }
            ResultEntry result = result(Kind.RETURNED, null);
            result.value = bytes;
            return result;
        } catch (Throwable e) {
            return thrown(e);
        }
    }

    private byte[] bytes(@Nullable Object value) throws IOException {
        return Mentions.inResult(() -> entry.task != null && TaskParts.are(entry.task)
                ? ObjectsOfTask.write(value)
                : ResultWriter.bytes(value));
    }

    private ResultEntry thrown(Throwable thrown) {
        ResultEntry result = result(Kind.THREW, thrown.getMessage());
        result.className = thrown.getClass().getName();
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        result.stackTrace = trace.toString();
        try {
            result.value = bytes(thrown);
        } catch (IOException e) {
            result.value = null; // its description has to do
        }
        return result;
    }

    private ResultEntry result(Kind kind, @Nullable String message) {
        var result = new ResultEntry();
        result.job = entry.job;
        result.number = entry.number;
        result.kind = kind.toString();
        result.message = message;
        result.worker = worker.name();
        return result;
    }

    /** Its end, once: later ones don't count. */
    private void finish(ResultEntry result) {
        if (end()) {
            held.commit(List.of(addressed(result)), RESULT_LEASE_MILLIS);
            worker.ended(this);
        }
    }

    private boolean end() {
        PendingMatch<ControlEntry> waiting;
        synchronized (this) {
            if (over) {
                return false;
            }
            over = true;
            waiting = cancelling;
        }
        if (waiting != null) {
            waiting.withdraw();
        }
        port.end();
        worker.clear(family.template());
        return true;
    }

    /** As whoever waits for it asks for it. */
    private Entry addressed(ResultEntry result) {
        if (entry.subtask == null || entry.job == null) {
            return result;
        }
        SubtaskResult own = SubtaskResult.template(entry.job, entry.subtask);
        own.returned = Kind.RETURNED.toString().equals(result.kind);
        own.value = result.value;
        own.message = result.className == null ? result.message : result.className + ": " + result.message;
        return own;
    }

    /** Its master has cancelled it: it counts as ended, and its thread is asked to end. */
    private void cancel() {
        interrupt();
        finish(result(Kind.CANCELLED, "cancelled by its master"));
    }

    /** The parent of a subtask has ended, and it ends, too. */
    void endWith(TaskRun parent) {
        if (entry.parent != null && entry.parent == parent.family.number()) {
            interrupt();
            if (end()) {
                held.commit(List.of(), RESULT_LEASE_MILLIS);
                worker.ended(this);
            }
        }
    }

    /** The grid ends. */
    void stop() {
        interrupt();
        end();
    }

    private synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    void renew(long holdMillis) {
        held.renew(holdMillis); // if it is lost, so is the space
    }
}
