package org.gridspace.worker.sandbox;

import org.gridspace.policy.Resource;
import org.jspecify.annotations.Nullable;

/**
 * Why a child ended, or was killed. Immutable.
 *
 * @param reason what to say after "the child"
 * @param limit the limit that it ran into, if any
 * @param measured whether the worker saw that itself; false for what the child said
 * @param trace where it happened in the job's code, as the child said; if it did
 */
record Verdict(
        String reason,
        @Nullable Resource limit,
        boolean measured,
        @Nullable String trace) {
    static final Verdict CLOSED = new Verdict("was closed");
    static final Verdict INTERRUPTED = new Verdict("was killed, as its caller was interrupted");

    /** One that has nothing to do with a limit. */
    Verdict(String reason) {
        this(reason, null, true, null);
    }

    /** The worker saw that a limit was reached; the limit's name is put before the reason. */
    static Verdict measured(Resource limit, String reason) {
        return new Verdict("ended at the limit " + limit.label() + ": " + reason, limit, true, null);
    }

    /** The child, or the JVM in it, said so. */
    static Verdict said(Resource limit, String reason, @Nullable String trace) {
        return new Verdict("ended at the limit " + limit.label() + ": " + reason, limit, false, trace);
    }
}
