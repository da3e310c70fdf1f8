package org.gridspace.client;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.consumer.Verdict;

/**
 * Determines how a consumer writes the entries that its handler returns. Immutable.
 *
 * <pre>{@code
 * ResultOptions results = ResultOptions.DEFAULT.lease(Duration.ofDays(7)).acceptFromUntrusted(Shipment.class);
 * }</pre>
 */
@PublicApi
public final class ResultOptions {
    /** The entries never expire, and only trusted workers run the handler. */
    public static final ResultOptions DEFAULT = new ResultOptions(Long.MAX_VALUE, Set.of(), UnaryOperator.identity());

    private final long leaseMillis;
    private final Set<Class<?>> accepted;

    private final UnaryOperator<Verdict> reviewer;

    private ResultOptions(long leaseMillis, Set<Class<?>> accepted, UnaryOperator<Verdict> reviewer) {
        this.reviewer = reviewer;
        this.leaseMillis = leaseMillis;
        this.accepted = accepted;
    }

    /**
     * Returns a copy with which the entries expire. A {@link Write} has its own lease.
     *
     * @param lease the maximum time for which each entry stays in the space; must be positive
     */
    public ResultOptions lease(Duration lease) {
        return new ResultOptions(JiniDurations.lease(lease), accepted, reviewer);
    }

    /**
     * Returns a copy with which workers that the job does not trust also run the handler. Such a worker sees the entries that it
     * handles, and can have any entries of exactly the given classes written, with the rights of the consuming program. If it
     * returns another class, the handler runs again on a trusted worker.
     *
     * @param classes records or {@code Entry} classes, which are added to those named earlier
     */
    public ResultOptions acceptFromUntrusted(Class<?>... classes) {
        var more = new HashSet<>(accepted);
        for (Class<?> type : classes) {
            if (SpaceClients.codec().typeOf(type).isJobEntry()) {
                throw new IllegalArgumentException(
                        type.getName() + " is reserved for running jobs; name your own entry classes");
            }
            more.add(type);
        }
        return new ResultOptions(leaseMillis, Set.copyOf(more), reviewer);
    }

    /** Returns the classes that {@link #acceptFromUntrusted} has named. */
    public Set<Class<?>> acceptedFromUntrusted() {
        return accepted;
    }

    ResultOptions reviewedBy(UnaryOperator<Verdict> other) {
        return new ResultOptions(leaseMillis, accepted, other);
    }

    /** Returns the verdict that takes effect in place of the given one. */
    Verdict review(Verdict verdict) {
        return reviewer.apply(verdict);
    }

    /** Prepares the commit of what a handler has returned. */
    CommitCall commitOf(Collection<?> results) {
        return CommitCall.of(results, leaseMillis);
    }
}
