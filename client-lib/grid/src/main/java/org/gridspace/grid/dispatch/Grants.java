package org.gridspace.grid.dispatch;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;

/** Hands tasks to chosen workers, and takes them back. Called under the dispatcher's lock. */
interface Grants {
    /** Hears what has become of grants, under the dispatcher's lock. */
    interface Listener {
        /** It is no longer in the space, nor with its worker, and no result will come of it. */
        void gone(Case task, Grant grant, String why);

        /** The space hasn't taken it. */
        void refused(Case task, Grant grant, Throwable why);
    }

    /** Hands a copy of a task to a worker. */
    Grant write(Case task, Candidate to, long nowMillis);

    /** Keeps a grant from expiring. */
    void renewIfDue(Case task, Grant grant, long nowMillis);

    /** Takes a grant back if its worker doesn't hold it now or, if {@code waits}, as soon as it no longer does. */
    void recall(Case task, Grant grant, boolean waits, String why);

    /** Tells the workers that run a task to stop it. */
    void stop(Case task);

    /** Drops what is kept for a task that no worker has any more. */
    void forget(Case task);

    /** Removes everything of a job that is over. Workers that still run one of its tasks notice that by themselves. */
    CompletableFuture<?> clear(Collection<Case> tasks);
}
