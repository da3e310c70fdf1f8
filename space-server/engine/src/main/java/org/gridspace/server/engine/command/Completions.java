package org.gridspace.server.engine.command;

import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Receives the side effects of a command: the outcomes of requests that were blocked, events for listeners, and the
 * calls to make to remote transaction managers and participants. The methods of this interface are called in the same
 * order on every replica. Called on the engine's thread.
 */
@FunctionalInterface
public interface Completions {
    /**
     * An event for a session. The session stores the event until it is acknowledged, and it is delivered again whenever
     * a client reattaches.
     *
     * @param session the number of the receiving session
     * @param number increases by one with each event of the session
     * @param registration the ID of the registration that matched
     * @param sequenceNumber increases by one with each event of the registration
     * @param visibility whether the entry became visible, not just available
     * @param entry the entry, or null for {@link EventKind#WRITTEN}
     */
    record Event(
            long session,
            long number,
            long registration,
            long sequenceNumber,
            boolean visibility,
            @Nullable FoundEntry entry) {}

    /** A remote listener that the space may later have to call itself; see {@link Request.DeliverDirectly}. */
    record Adoption(long registration, String peer, byte[] listener, byte[] handback) {}

    /** Delivers the outcome of a blocked request. Called once per request. */
    void completed(Command.Origin request, CommandOutcome outcome);

    /** Delivers an event for which a session has registered. */
    default void onEvent(Event event) {}

    /** Requests a session that will call the listener on behalf of the space. Repeated calls are harmless. */
    default void adopt(Adoption adoption) {}

    /** Requests an action outside the engine. */
    default void onEffect(TransactionEffect effect) {}
}
