package org.gridspace.client.consumer;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/**
 * Lets a test lose claims, advance the time of consumers and end them. Nothing else installs hooks, and those of one space affect
 * no other. The registry is process-wide, because a proxy of a space can appear anywhere in the process. Thread-safe.
 */
public abstract class TestHooks {
    private static final Map<UUID, TestHooks> BY_SPACE = new ConcurrentHashMap<>();

    /** The points at which a claim or task can be lost. */
    public enum Point {
        BEFORE_HANDLER,
        BEFORE_COMMIT
    }

    /**
     * A consumer as a test sees it.
     *
     * @param stop makes it end without waiting
     * @param idleMark returns null if it has work, and otherwise an object that stays the same until it gets some
     */
    public record RunningConsumer(
            String className, List<Thread> threads, Runnable stop, Supplier<@Nullable Object> idleMark) {}

    private final UUID spaceId;

    protected TestHooks(UUID spaceId) {
        this.spaceId = spaceId;
    }

    /** Returns the hooks of a space, or null if it belongs to no test. */
    public static @Nullable TestHooks of(UUID spaceId) {
        return BY_SPACE.get(spaceId);
    }

    /** Returns the time of day for the clients of a space, which is their environment's unless the space belongs to a test. */
    public static long timeOfDayMillis(UUID spaceId) {
        TestHooks hooks = of(spaceId);
        return hooks == null ? SpaceRoutes.environment(spaceId).currentTimeMillis() : hooks.currentTimeMillis();
    }

    /** Starts to receive calls. */
    public final void install() {
        BY_SPACE.put(spaceId, this);
    }

    /** Stops receiving calls. */
    public final void uninstall() {
        BY_SPACE.remove(spaceId);
    }

    /** Returns the time by which the space's consumers decide. A test may advance it; they notice that within a second. */
    public long nanoTime() {
        return System.nanoTime();
    }

    /** Returns the time of day from which the delay until a given time is computed. */
    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    /** Returns whether the caller must return a claimed entry to the space, instead of going on. */
    public abstract boolean losesClaim(Point point, long entryId, PackedEntry content, Object entry);

    /** Receives each new consumer. */
    public abstract void onConsumer(RunningConsumer consumer);

    /** Receives the relay of an outbox. It counts as a consumer, and must also be idle before the test's clock advances. */
    public void onRelay(RunningConsumer relay) {}
}
