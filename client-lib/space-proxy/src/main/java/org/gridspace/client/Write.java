package org.gridspace.client;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.vocabulary.ConditionalEntry;
import org.jspecify.annotations.Nullable;

/**
 * Describes the write of one entry: when it appears, how long it stays, and when it is skipped. Pass it to
 * {@link TypedSpace#write(Write)}, or return it among the results of a handler or a claim. Immutable.
 *
 * <pre>{@code
 * space.write(Write.of(order).once(order.id(), Duration.ofDays(7)));
 * return List.of(shipment, Write.of(new Survey(order.id())).after(Duration.ofDays(3)));
 * }</pre>
 *
 * <p>The space checks the conditions in the same step as it writes the entry. They see the earlier entries of that step,
 * but neither the entry whose claim is being committed nor uncommitted writes.
 */
@PublicApi
public final class Write {
    /** The largest number of characters in the key of {@link #once}. */
    public static final int MAX_KEY_LENGTH = 1024;

    private final Object entry;
    private final Due due;
    private final long leaseMillis;
    private final List<Unless> unless;
    private final @Nullable Once once;

    /**
     * When the entry appears.
     *
     * @param delayMillis the delay, or {@link #UNTIL_THE_TIME} if it follows from the time when the write is sent
     * @param timeMillis the time in milliseconds since the epoch, or 0
     */
    record Due(long delayMillis, long timeMillis) {
        static final long UNTIL_THE_TIME = -1;
    }

    record Unless(PackedTemplate template, boolean onlyWaiting) {}

    record Once(String key, long windowMillis) {}

    private Write(Object entry, Due due, long leaseMillis, List<Unless> unless, @Nullable Once once) {
        this.entry = entry;
        this.due = due;
        this.leaseMillis = leaseMillis;
        this.unless = unless;
        this.once = once;
    }

    /**
     * Returns the write of an entry that appears at once and never expires.
     *
     * @param entry a record or an {@code Entry}
     */
    public static Write of(Object entry) {
        if (entry == null || entry instanceof Write) {
            throw new IllegalArgumentException("the entry to write must be a record or an Entry, but is " + entry);
        }
        return new Write(entry, new Due(0, 0), Long.MAX_VALUE, List.of(), null);
    }

    /** Returns a copy whose entry is absent until a delay has passed. This replaces an earlier delay or time. */
    public Write after(Duration delay) {
        return due(new Due(JiniDurations.millis(delay), 0));
    }

    /**
     * Returns a copy whose entry is absent until a time, by the clock of the writing program. A time in the past means at
     * once. If the host's clock is later set ahead, the entry follows it. This replaces an earlier delay or time.
     */
    public Write at(Instant time) {
        long millis = time.isBefore(Instant.EPOCH) ? 0 : JiniDurations.millis(Duration.between(Instant.EPOCH, time));
        return due(new Due(Due.UNTIL_THE_TIME, millis));
    }

    Write due(Due when) {
        return new Write(entry, when, leaseMillis, unless, once);
    }

    /**
     * Returns a copy whose entry expires.
     *
     * @param lease the maximum time for which the entry stays in the space after its delay; must be positive
     */
    public Write lease(Duration lease) {
        return new Write(entry, due, JiniDurations.lease(lease), unless, once);
    }

    /**
     * Returns a copy that is skipped if an entry of the same class has been written with this key within its window, whatever
     * has become of that entry. A skipped write does not extend the window. This replaces an earlier key.
     *
     * @param key 1 to {@value #MAX_KEY_LENGTH} characters
     * @param window the time for which the space remembers the key, from the write; must be positive
     */
    public Write once(String key, Duration window) {
        if (Objects.requireNonNull(key, "the key of a write must not be null").isEmpty()
                || key.length() > MAX_KEY_LENGTH) {
            throw new IllegalArgumentException("the key of a write must have 1 to " + MAX_KEY_LENGTH
                    + " characters, but has " + key.length() + (key.isEmpty() ? "" : "; use a hash of it"));
        } else if (window.isNegative() || window.isZero()) {
            throw new IllegalArgumentException("the window of a write's key must be positive, but is " + window);
        }
        return new Write(entry, due, leaseMillis, unless, new Once(key, JiniDurations.millis(window)));
    }

    /** Returns a copy that is also skipped if a matching entry is ready, held, delayed or dead. */
    public Write unless(Query<?> query) {
        return skippedBy(new Unless(query.template().unordered(), false));
    }

    /** Returns a copy that is also skipped if a matching entry is ready or delayed, so that no handler has it now. */
    public Write unlessWaiting(Query<?> query) {
        return skippedBy(new Unless(query.template().unordered(), true));
    }

    private Write skippedBy(Unless condition) {
        if (unless.size() == ConditionalEntry.MAX_UNLESS) {
            throw new IllegalArgumentException("a write can have at most " + ConditionalEntry.MAX_UNLESS + " queries");
        }
        var all = new ArrayList<>(unless);
        all.add(condition);
        return new Write(entry, due, leaseMillis, List.copyOf(all), once);
    }

    /** Returns the entry. */
    public Object entry() {
        return entry;
    }

    Due due() {
        return due;
    }

    long delayMillis(long nowMillis) {
        return due.delayMillis() == Due.UNTIL_THE_TIME ? Math.max(0, due.timeMillis() - nowMillis) : due.delayMillis();
    }

    long timeMillis() {
        return due.timeMillis();
    }

    long leaseMillis() {
        return leaseMillis;
    }

    List<Unless> conditions() {
        return unless;
    }

    @Nullable
    Once key() {
        return once;
    }

    /** Returns the entry's class, but not its content. */
    @Override
    public String toString() {
        return "a Write of " + entry.getClass().getName();
    }
}
