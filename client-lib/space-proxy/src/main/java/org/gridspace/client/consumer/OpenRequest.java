package org.gridspace.client.consumer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A request for claims whose reply a {@link ConsumerMachine} has not yet used. The fields are guarded by the machine's monitor, and
 * a subclass performs the actions.
 */
public abstract class OpenRequest {
    @Nullable
    Lane sender;

    /** The number of entries that are not claimed ahead. */
    int count;

    /** The number of the reply's claims that the machine has. */
    int collected;

    boolean isSolo;
    boolean isWithdrawn;

    /** Whether the entries must go back, because earlier ones have. */
    boolean isUnwanted;

    /**
     * Sends the request. If the space cannot be used at present, pauses and finds nothing.
     *
     * @param isAwaited whether the lane waits for the reply; otherwise, the machine must be {@linkplain ConsumerMachine#wakeAll told}
     */
    protected abstract void send(int entries, int ahead, long timeoutMillis, boolean isAwaited);

    /** Ends the wait in the space, even if the request has not been sent yet. */
    protected abstract void withdraw();

    /** Returns the reply, or null before the request has been sent. */
    protected abstract @Nullable CompletableFuture<?> reply();

    /** Returns the claims of a successful reply, the same ones each time. */
    protected abstract List<? extends OpenClaim> claims();
}
