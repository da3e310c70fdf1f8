package org.gridspace.worker;

import java.io.ByteArrayOutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * What one task prints, on its way into this worker's log and, if its master wants it, to that. Lines leave whole: while the task runs with the
 * worker's heartbeat, the rest together with its result. Thread-safe: the task's slot brings text and ends it, the heartbeat sends and never waits.
 */
final class Printout {
    private static final Logger LOG = System.getLogger(Printout.class.getName());

    /** What waits for the next heartbeat at most; beyond that it is sent at once. */
    static final int MOST_WAITING = 256 << 10;

    private static final long WORD_MILLIS = 5_000;

    /** Who gets it. */
    interface Reader {
        /** Whether the task's master wants it. Asked when there is something. */
        CompletableFuture<Boolean> isMaster();

        /** Puts it into the space, without waiting. */
        void send(OutputEntry entry);

        /** Puts lines into the worker's log. */
        void log(String lines);
    }

    private final TaskEntry task;
    private final String worker;
    private final Reader reader;
    private final ByteArrayOutputStream waiting = new ByteArrayOutputStream(0); // guarded by this
    private volatile @Nullable CompletableFuture<Boolean> wanted; // set by the slot, once there's something
    private long leftOut; // confined to the slot

    /** @param worker this worker's name, for results */
    Printout(TaskEntry task, String worker, Reader reader) {
        this.task = task;
        this.worker = worker;
        this.reader = reader;
    }

    /** Something of the task's may be printed, by itself or by others that run a part of it. */
    void begin() {
        if (wanted == null) {
            wanted = word();
        }
    }

    private CompletableFuture<Boolean> word() {
        try {
            return reader.isMaster();
        } catch (RuntimeException e) { // the space is lost, say
            return CompletableFuture.failedFuture(e);
        }
    }

    /** What can't be told is in the worker's log: no task ends because of it. */
    private void tell(OutputEntry entry) {
        try {
            reader.send(entry);
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "Output of task " + entry.number + " of job " + entry.job + " can't be sent: " + e.toString());
        }
    }

    /** The task has printed this, and so many bytes have been left out since its beginning. */
    void add(byte[] text, long bytesLeftOut) {
        begin();
        leftOut = bytesLeftOut;
        synchronized (this) {
            waiting.writeBytes(text);
            if (waiting.size() <= MOST_WAITING) {
                return;
            }
        }
        send(isWanted());
    }

    /** The worker has something to say about the task: a line of its own among what that prints. On any thread. */
    void remark(String line) {
        begin();
        synchronized (this) {
            String before = waiting.size() == 0 ? "" : "\n"; // whole lines have left
            waiting.writeBytes((before + line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Called by the heartbeat: sends whole lines, once it's known whether the master wants them. */
    void beat() {
        CompletableFuture<Boolean> word = wanted;
        if (word != null && word.isDone()) {
            send(isWanted());
        }
    }

    private synchronized void send(boolean toMaster) {
        String lines = lines();
        if (!lines.isEmpty()) {
            reader.log(lines);
            if (toMaster) {
                tell(entry(lines));
            }
        }
    }

    /** The whole lines that wait; all of it if that's one long line. */
    private String lines() {
        byte[] all = waiting.toByteArray();
        int end = all.length;
        while (end > 0 && all[end - 1] != '\n') {
            end--;
        }
        if (end == 0 && all.length > MOST_WAITING) {
            end = all.length;
        }
        waiting.reset();
        waiting.write(all, end, all.length - end);
        return new String(all, 0, end, StandardCharsets.UTF_8);
    }

    private OutputEntry entry(String lines) {
        OutputEntry entry = new OutputEntry();
        entry.job = task.job;
        entry.number = task.subtask == null ? task.number : task.root;
        entry.worker = worker;
        entry.text = lines;
        return entry;
    }

    /**
     * The task has ended: the rest, which is to enter the space before its result, which is marked; null if there's nothing that the master wants.
     * Waits for the space's word if that is still to come.
     */
    @Nullable
    OutputEntry end(ResultEntry result) {
        if (wanted == null) {
            return null;
        }
        boolean toMaster = isWanted();
        OutputEntry rest;
        synchronized (this) {
            rest = entry(waiting.toString(StandardCharsets.UTF_8));
            waiting.reset();
        }
        String lines = String.valueOf(rest.text);
        if (!lines.isEmpty()) {
            reader.log(lines);
        }
        boolean part = task.subtask != null;
        if (!toMaster || part && lines.isEmpty() && leftOut == 0) {
            return null;
        }
        rest.leftOut = leftOut == 0 ? null : leftOut;
        rest.last = part ? null : true;
        result.lastOutput = result.lastOutput == null ? "" : result.lastOutput;
        return rest;
    }

    private boolean isWanted() {
        CompletableFuture<Boolean> word = wanted;
        try {
            return word != null && word.get(WORD_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false; // the space is lost, and the result with it
        }
    }
}
