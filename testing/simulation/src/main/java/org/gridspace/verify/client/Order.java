package org.gridspace.verify.client;

import java.io.Serializable;
import org.gridspace.verify.history.Action;

/** What a client process is told to do. */
public sealed interface Order extends Serializable {
    /**
     * Works until {@link Halt}: writes, takes, reads and transactions, one after the other.
     *
     * @param keys where
     * @param seed chooses the work
     */
    record Work(Keys keys, long seed) implements Order {}

    /** Asks this beside its work. */
    record Ask(Action action) implements Order {}

    /** Ends its work, and says {@link Event.Idle} when it has ended. */
    record Halt() implements Order {}

    /** Takes whatever is left under these keys, and says {@link Event.Idle}. */
    record Sweep(Keys keys) implements Order {}
}
