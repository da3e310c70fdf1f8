package org.gridspace.client;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/** A failed attempt, as {@link ConsumeOptions.Builder#onFailure} reports it. Immutable. */
@PublicApi
public final class FailedAttempt {
    private final @Nullable Object entry;
    private final int attempt;
    private final String reason;
    private final @Nullable Throwable cause;
    private final boolean isDead;

    FailedAttempt(@Nullable Object entry, int attempt, String reason, @Nullable Throwable cause, boolean isDead) {
        this.entry = entry;
        this.attempt = attempt;
        this.reason = reason;
        this.cause = cause;
        this.isDead = isDead;
    }

    /** Returns the entry, or null if this program cannot deserialize it. */
    public @Nullable Object entry() {
        return entry;
    }

    /** Returns the number of the attempt, starting at 1. */
    public int attempt() {
        return attempt;
    }

    /** Returns why the attempt has failed, as one line of at most 1,024 characters. */
    public String reason() {
        return reason;
    }

    /** Returns the handler's exception, or null if the attempt has failed in another way or on an untrusted worker. */
    public @Nullable Throwable cause() {
        return cause;
    }

    /** Returns whether the entry was rejected or has no attempt left. */
    public boolean isDead() {
        return isDead;
    }

    /** Returns the attempt and the reason, but not the entry's content. */
    @Override
    public String toString() {
        return "FailedAttempt[attempt=" + attempt + ", dead=" + isDead + ", reason=" + reason + "]";
    }
}
