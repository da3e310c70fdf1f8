package org.gridspace.client;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.vocabulary.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a consumer. Immutable.
 *
 * <pre>{@code
 * ConsumeOptions options = ConsumeOptions.builder().threads(8).retry(Retry.during(Duration.ofDays(1))).build();
 * }</pre>
 */
@PublicApi
public final class ConsumeOptions {
    private static final int MAX_THREADS = 10_000;

    private final Builder settings;

    private ConsumeOptions(Builder settings) {
        this.settings = new Builder(settings);
    }

    /** Returns a builder with the defaults. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns how often an entry is attempted, and with which delays. */
    public Retry retry() {
        return settings.retry;
    }

    /** Returns the number of entries that {@link TypedSpace#consume} handles at the same time. */
    public int threads() {
        return settings.threads;
    }

    /** Returns how the handler's results are written. */
    public ResultOptions results() {
        return settings.results;
    }

    /** Returns how long running handlers get when the JVM exits. */
    public Duration grace() {
        return settings.grace == null ? Duration.ofMillis(Timeout.CONSUMER_GRACE.millis()) : settings.grace;
    }

    /** Returns how long a handler may run, if that is limited. */
    public Optional<Duration> timeout() {
        return settings.timeoutMillis == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(settings.timeoutMillis));
    }

    /** Returns the same limit, or 0. */
    long timeoutMillis() {
        return settings.timeoutMillis;
    }

    /** Returns whether entries are claimed ahead of quick handlers. */
    public boolean claimsAhead() {
        return settings.claimsAhead == null
                ? !"false".equalsIgnoreCase(System.getProperty("gridspace.consumer.claim-ahead"))
                : settings.claimsAhead;
    }

    @Nullable
    Consumer<? super FailedAttempt> onFailure() {
        return settings.onFailure;
    }

    boolean outlastsOutages() {
        return settings.outlastsOutages;
    }

    /** Returns a copy for a consumer that gives up after {@link Timeout#SPACE_OUTAGE}, as {@code gridspace consume} does by default. */
    ConsumeOptions withOutageLimit() {
        var limited = new Builder(settings);
        limited.outlastsOutages = false;
        return limited.build();
    }

    Runnable onNewSpace() {
        return settings.onNewSpace;
    }

    /** Returns a copy with an action that runs before the first claim in a space that has replaced the consumer's. */
    ConsumeOptions onNewSpace(Runnable action) {
        var changed = new Builder(settings);
        changed.onNewSpace = action;
        return changed.build();
    }

    /** Builds {@link ConsumeOptions}. Not thread-safe. */
    public static final class Builder {
        private Retry retry = Retry.DEFAULT;
        private int threads = 1;
        private ResultOptions results = ResultOptions.DEFAULT;
        private @Nullable Duration grace;
        private long timeoutMillis;
        private @Nullable Boolean claimsAhead;
        private @Nullable Consumer<? super FailedAttempt> onFailure;
        private boolean outlastsOutages = true;
        private Runnable onNewSpace = () -> {};

        private Builder() {}

        private Builder(Builder other) {
            retry = other.retry;
            threads = other.threads;
            results = other.results;
            grace = other.grace;
            timeoutMillis = other.timeoutMillis;
            claimsAhead = other.claimsAhead;
            onFailure = other.onFailure;
            outlastsOutages = other.outlastsOutages;
            onNewSpace = other.onNewSpace;
        }

        /** Sets how often an entry is attempted, and with which delays. The default is {@link Retry#DEFAULT}. */
        public Builder retry(Retry policy) {
            retry = Objects.requireNonNull(policy, "retry must not be null");
            return this;
        }

        /** Sets the number of entries that are handled at the same time. The default is 1. An executor ignores it. */
        public Builder threads(int count) {
            if (count < 1 || count > MAX_THREADS) {
                throw new IllegalArgumentException(
                        "a consumer needs from 1 to " + MAX_THREADS + " threads, not " + count);
            }
            threads = count;
            return this;
        }

        /** Sets how the handler's results are written. The default is {@link ResultOptions#DEFAULT}. */
        public Builder results(ResultOptions options) {
            results = Objects.requireNonNull(options, "results must not be null");
            return this;
        }

        /**
         * Sets how long running handlers get when the JVM exits. They are then interrupted, and their entries return without
         * using an attempt. The default is 25 seconds, or the system property {@code gridspace.timeout.consumer-grace}.
         */
        public Builder grace(Duration limit) {
            grace = Duration.ofMillis(JiniDurations.millis(limit));
            return this;
        }

        /**
         * Sets how long a handler may run for one entry. The attempt then fails, the handler is interrupted, and its results are
         * discarded. A handler that ignores the interrupt keeps its thread, and the consumer goes on with a new one; a sandbox ends
         * instead. The default is no limit.
         *
         * @param limit must be positive
         */
        public Builder timeout(Duration limit) {
            if (Objects.requireNonNull(limit, "timeout must not be null").isNegative() || limit.isZero()) {
                throw new IllegalArgumentException("a handler's timeout must be positive, but was " + limit);
            }
            long millis = JiniDurations.millis(limit);
            timeoutMillis = millis == Long.MAX_VALUE ? 0 : Math.max(1, millis);
            return this;
        }

        /**
         * Sets whether entries are claimed ahead of quick handlers while there is a backlog. That raises the throughput, but an
         * urgent entry can start later, and more handlers can run again after a crash. The default is true, or the system property
         * {@code gridspace.consumer.claim-ahead}.
         */
        public Builder claimAhead(boolean isEnabled) {
            claimsAhead = isEnabled;
            return this;
        }

        /**
         * Sets a listener for each attempt that fails in this consumer. It runs in this program, on the consumer's threads, once
         * the space has recorded the failure. Its exceptions are logged. An attempt that is lost in a crash is not reported.
         */
        public Builder onFailure(Consumer<? super FailedAttempt> listener) {
            onFailure = Objects.requireNonNull(listener, "listener must not be null");
            return this;
        }

        /** Returns the options. */
        public ConsumeOptions build() {
            return new ConsumeOptions(this);
        }
    }
}
