package org.gridspace.admin.session;

import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;

/** Asks a space how far space time, which stops while a host is paused or asleep, is behind its time of day. Stateless. */
public final class SpaceTimeLag {
    /** A smaller difference may be only the delay between the two answers. */
    private static final long MIN_MILLIS = 1_000;

    private SpaceTimeLag() {}

    /** Returns the milliseconds to add to a space time to get a time of day. */
    public static CompletableFuture<Long> readMillis(SpaceClient space) {
        return space.queries()
                .look(new Question.Time(), Answer.Time.class)
                .thenCombine(
                        space.queries().look(new Question.TimeOfDay(), Answer.Time.class),
                        (time, timeOfDay) -> timeOfDay.nowMillis() - time.nowMillis())
                .thenApply(lag -> Math.abs(lag) < MIN_MILLIS ? 0 : lag);
    }
}
