package org.gridspace.grid;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.gridspace.annotation.PublicApi;

/**
 * The progress of a {@link Mapping}, counted in elements, or of a job, counted in its tasks and the elements of its
 * mappings. Immutable.
 *
 * @param done the number that have finished in any way
 * @param total the number of all elements or tasks, or empty while it is unknown
 * @param elapsed the time since the start
 * @param perSecond the rate at which they have recently finished
 * @param workers the number of workers that have returned results; a restarted worker counts once
 */
@PublicApi
public record Progress(long done, OptionalLong total, Duration elapsed, double perSecond, int workers) {
    /** Returns the time that the rest will take at the recent rate, or empty if the total or the rate is unknown. */
    public Optional<Duration> timeLeft() {
        if (total.isEmpty() || perSecond <= 0 && done < total.getAsLong()) {
            return Optional.empty();
        }
        long left = total.getAsLong() - done;
        return Optional.of(left <= 0 ? Duration.ZERO : Duration.ofMillis((long) (left / perSecond * 1000)));
    }
}
