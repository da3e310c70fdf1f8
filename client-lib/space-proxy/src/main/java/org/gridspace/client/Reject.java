package org.gridspace.client;

import java.util.Objects;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.common.StackTraces;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@linkplain EntryHandler handler} to make its entry dead at once, because no further attempt can succeed. It also
 * counts as the cause of another exception.
 */
@PublicApi
public final class Reject extends RuntimeException implements Verdict.Decision {
    private static final long serialVersionUID = 1L;

    /** Creates a rejection with the {@linkplain DeadEntry#reason reason} of the dead entry. */
    public Reject(String reason) {
        this(reason, null);
    }

    /** Creates a rejection with a cause, which is added to the reason. */
    public Reject(String reason, @Nullable Throwable cause) {
        super(
                Objects.requireNonNull(reason, "reason must not be null")
                        + (cause == null ? "" : ": " + StackTraces.summary(cause)),
                cause);
    }

    /** Returns the rejection in the consumer's own form. */
    @Internal
    @Override
    public Verdict verdict(Throwable thrown) {
        return new Verdict.Rejected(String.valueOf(getMessage()), thrown);
    }
}
