package org.gridspace.grid.dispatch;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskEntry;

/** A task as its dispatcher knows it. Called on the dispatcher's thread. */
public interface Errand {
    /** The task, with its number. */
    TaskEntry entry();

    /** The oldest Java that it runs on, by its feature version. */
    int java();

    /** Whether it may run twice at a time: it shares no objects. */
    boolean mayBeCopied();

    /** Something has happened to it that people may want to know. */
    void note(String line);

    /** Makes an object, or an exception, of what a worker says. Never fails. */
    CompletableFuture<Vote> read(ResultEntry result);

    /** It has ended as these say, which agree. */
    void end(List<Vote> agreeing);

    /** It has ended without a result: for a {@code GridException}, or as the space has refused it. */
    void fail(Throwable why);
}
