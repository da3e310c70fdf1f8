package org.gridspace.client;

import java.io.IOException;
import java.rmi.MarshalledObject;
import java.util.UUID;
import net.jini.core.event.RemoteEventListener;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.Session;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to remote listeners after the clients that registered the listeners have lost their sessions. The
 * space hands the event registrations of those clients over to the session of this object. Retries and queue limits are
 * the same as for any client; see {@link RemoteSpace#notify}. Thread-safe.
 */
@Internal
@SuppressWarnings("rawtypes")
public final class EventCourier implements AutoCloseable {
    private static final long NO_EXPIRATION = Long.MAX_VALUE;

    private final RemoteSpace space;
    private final SpaceClient client;

    private EventCourier(SpaceAddress address, SpaceClient client) {
        this.space = new RemoteSpace(address, null, client.identity());
        this.client = client;
    }

    /**
     * Connects to a space.
     *
     * @throws java.rmi.ConnectException if the space is unreachable
     */
    public static EventCourier connect(SpaceAddress address, Identity identity) throws IOException {
        SpaceClient client = SpaceClient.connect(address, identity);
        SpaceClients.closed(client); // do not close it at JVM exit; see close()
        return new EventCourier(address, client);
    }

    /** Connects with the default credentials of the process. */
    public static EventCourier connect(SpaceAddress address) throws IOException {
        return connect(address, ProcessCredentials.identity());
    }

    /**
     * Waits until this client's session is open. Until then, no registration can be handed over to it.
     *
     * @throws java.rmi.ConnectException if the space is unreachable
     */
    public void awaitOpen() throws IOException {
        client.opened();
    }

    /**
     * Delivers all future events of a registration to the given listener.
     *
     * @return the name of the session that will take over the registration
     */
    public UUID adopt(long registration, RemoteEventListener listener, @Nullable MarshalledObject handback) {
        Session session = client.session();
        var receiver = new JiniListenerAdapter(space, listener, handback);
        session.events().registering();
        session.subscribe(registration, NO_EXPIRATION, receiver, EventCourier.class.getClassLoader());
        return new UUID(session.name().high(), session.name().low());
    }

    /** Stops delivering events. The registrations remain, and the space hands them over to another session. */
    @Override
    public void close() {
        client.leave();
    }
}
