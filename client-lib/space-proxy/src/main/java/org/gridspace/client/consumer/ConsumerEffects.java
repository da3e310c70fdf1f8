package org.gridspace.client.consumer;

import java.util.concurrent.CompletableFuture;

/** The actions of a {@link ConsumerMachine} that concern no single claim or request. They run outside the machine's monitor. */
public interface ConsumerEffects {
    /** An action that only submits a request, which may share a write with the following ones. */
    interface Send extends Runnable {}

    /** Creates a request without sending it. Called inside the monitor. */
    OpenRequest newRequest();

    /** Waits for a reply, and reads it from the connection if no other thread does. */
    void await(CompletableFuture<?> reply);

    /** Pauses after a request for claims has failed, or stops the consumer if none can succeed. */
    void onClaimFailed(Throwable problem);

    /** Asks the space about the other consumers of a type, and passes the answer to {@link ConsumerMachine#onReport}. */
    void askAboutOthers(int typeId);

    /** Tells the space the slots of a consumer that claims ahead, which its number of claims does not show. */
    void reportSlots(int typeId);

    /** Tells the program and the space whether the consumer has stepped aside. */
    void reportAside(boolean isAside);
}
