package org.gridspace.server.delivery;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.MarshalledObject;
import java.util.UUID;
import java.util.function.Consumer;
import net.jini.core.event.RemoteEventListener;
import org.gridspace.client.EventCourier;
import org.gridspace.client.SpaceAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.access.MemberSessionIds;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.stranger.ProxyRejectedException;
import org.gridspace.server.stranger.RemoteCallExecutor;
import org.gridspace.server.stranger.UntrustedProxyReader;
import org.jspecify.annotations.Nullable;

/**
 * Delivers events to remote listeners after the session of the client that registered the listeners has ended. A client
 * inside the space's own process inherits the registration when the original session ends, and drops it when the
 * listener rejects an event as unknown or the lease expires.
 *
 * <p>A listener is called only if its stub uses JERI (Jini's remote call protocol) over plain TCP and points to the
 * registering client's own address. A client therefore cannot make the space call a third party. The stub is
 * deserialized with the filter of {@link UntrustedProxyReader}. The handback (the object that the client passed when it
 * registered) is deserialized only as a {@code MarshalledObject}, whose content stays in serialized form. Thread-safe.
 */
@SuppressWarnings("rawtypes")
public final class DirectEventDelivery implements AutoCloseable {
    private static final Logger LOG = System.getLogger(DirectEventDelivery.class.getName());
    private static final long MAX_HANDBACK_BYTES = 64 << 10;
    private static final ObjectInputFilter HANDBACK =
            ObjectInputFilter.Config.createFilter("maxbytes=" + 2 * MAX_HANDBACK_BYTES + ";maxarray="
                    + MAX_HANDBACK_BYTES + ";maxdepth=3;java.rmi.MarshalledObject;byte;!*");

    private final SpaceAddress space;
    private final Identity identity;
    private final Consumer<ServiceCommand.Adopted> result;
    private final RemoteCallExecutor executor;
    private @Nullable EventCourier courier;
    private boolean closed;

    /**
     * Creates an instance that starts no thread and opens no connection until the first listener is adopted.
     *
     * @param space the address at which the space's own process can reach the space
     * @param result receives, on any thread, the session that will call a listener
     */
    public DirectEventDelivery(SpaceAddress space, Identity identity, Consumer<ServiceCommand.Adopted> result) {
        this.identity = identity;
        this.space = space;
        this.result = result;
        this.executor = new RemoteCallExecutor("listeners-" + space.name());
    }

    /** Takes over event delivery to a listener. Returns immediately. */
    public void adopt(Completions.Adoption adoption) {
        executor.run(
                adoption.peer(),
                () -> validateAndAdopt(adoption),
                () -> refuse(adoption, "validating the listener timed out"));
    }

    private void validateAndAdopt(Completions.Adoption adoption) {
        try {
            EventCourier caller = courier();
            caller.awaitOpen();
            UUID heir = caller.adopt(adoption.registration(), listener(adoption), handback(adoption));
            MemberCredentials keys = identity.credentials();
            if (keys != null) {
                heir = MemberSessionIds.of(
                        keys.member(), heir.getMostSignificantBits(), heir.getLeastSignificantBits());
            }
            var session = new SessionId(heir.getMostSignificantBits(), heir.getLeastSignificantBits());
            result.accept(new ServiceCommand.Adopted(adoption.registration(), session));
        } catch (ProxyRejectedException | IOException | ClassNotFoundException e) {
            refuse(adoption, String.valueOf(e.getMessage()));
        }
    }

    private void refuse(Completions.Adoption adoption, String reason) {
        LOG.log(
                Level.INFO,
                "The space will not deliver events directly to the listener of registration " + adoption.registration()
                        + ": " + reason);
        result.accept(new ServiceCommand.Adopted(adoption.registration(), null));
    }

    private RemoteEventListener listener(Completions.Adoption adoption) throws ProxyRejectedException {
        return UntrustedProxyReader.forClientAt(adoption.peer(), identity)
                .read(adoption.listener(), RemoteEventListener.class)
                .proxy();
    }

    private static @Nullable MarshalledObject handback(Completions.Adoption adoption)
            throws IOException, ClassNotFoundException {
        if (adoption.handback().length == 0) {
            return null;
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(adoption.handback()))) {
            in.setObjectInputFilter(HANDBACK);
            return (MarshalledObject) in.readObject();
        } catch (ClassCastException e) {
            throw new IOException("the handback object of the event registration is not a MarshalledObject");
        }
    }

    private synchronized EventCourier courier() throws IOException {
        if (closed) {
            throw new IOException("the space is closing");
        }
        EventCourier present = courier;
        if (present == null) {
            present = EventCourier.connect(space, identity);
            courier = present;
        }
        return present;
    }

    /** Stops delivering events. */
    @Override
    public void close() {
        EventCourier present;
        synchronized (this) {
            closed = true;
            present = courier;
        }
        executor.close();
        if (present != null) {
            present.close();
        }
    }
}
