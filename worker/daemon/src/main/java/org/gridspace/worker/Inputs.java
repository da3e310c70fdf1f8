package org.gridspace.worker;

import java.util.concurrent.CompletableFuture;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;

/** What one running task has of its job's inputs. Thread-safe. */
interface Inputs {
    /** Has an input be there, and answers where, later. Never throws: whatever fails is the answer, which the task gets. */
    CompletableFuture<Reply> open(PieceRequest.OpenInput request);

    /** The task is over. */
    default void end() {}
}
