package org.gridspace.verify.client;

import java.io.Serializable;
import org.gridspace.verify.history.RecordedRequest;

/** A command that the verifying process sends to a test client process. */
public sealed interface ClientCommand extends Serializable {
    /**
     * Runs a sequence of random writes, takes, reads and transactions until {@link Halt} arrives.
     *
     * @param keys the keys to use
     * @param seed the random seed of the workload
     * @param level the feature level of the client's library, which decides whether the workload includes claims
     */
    record Work(EntryKeyRange keys, long seed, int level) implements ClientCommand {}

    /** Executes one action concurrently with the workload. */
    record Ask(RecordedRequest action) implements ClientCommand {}

    /** Stops the workload and reports {@link ClientEvent.Idle} when it has stopped. */
    record Halt() implements ClientCommand {}

    /** Takes all remaining entries with these keys and reports {@link ClientEvent.Idle}. */
    record Sweep(EntryKeyRange keys) implements ClientCommand {}

    /** Finishes the claims of the latest {@link Work}, and reports {@link ClientEvent.Idle}. */
    record FinishClaims() implements ClientCommand {}
}
