package org.gridspace.client;

import java.time.Duration;
import java.util.Objects;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.consumer.Verdict;

/**
 * Thrown by a {@linkplain EntryHandler handler} to get its entry again later, without using an attempt. An entry can be postponed
 * any number of times. This exception also counts as the cause of another.
 */
@PublicApi
public final class Postpone extends RuntimeException implements Verdict.Decision {
    private static final long serialVersionUID = 1L;

    private final Duration delay;

    /**
     * Creates a postponement.
     *
     * @param delay the time after which the entry is available again; zero or less for as soon as possible
     * @param reason the text that the console and {@code gridspace history} show
     */
    public Postpone(Duration delay, String reason) {
        super(Objects.requireNonNull(reason, "reason must not be null"));
        this.delay = delay.isNegative() ? Duration.ZERO : delay;
    }

    /** Returns the time after which the entry is available again. */
    public Duration delay() {
        return delay;
    }

    /** Returns the postponement in the consumer's own form. */
    @Internal
    @Override
    public Verdict verdict(Throwable thrown) {
        return new Verdict.Postponed(String.valueOf(getMessage()), JiniDurations.millis(delay), true);
    }
}
