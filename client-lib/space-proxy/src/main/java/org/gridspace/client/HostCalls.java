package org.gridspace.client;

import java.lang.reflect.Proxy;
import java.rmi.ConnectException;
import java.rmi.ConnectIOException;
import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.rmi.ServerException;
import java.rmi.UnknownHostException;
import java.util.UUID;
import net.jini.core.constraint.RemoteMethodControl;
import net.jini.id.UuidFactory;
import net.jini.jeri.BasicInvocationHandler;
import net.jini.jeri.BasicObjectEndpoint;
import net.jini.jeri.tcp.TcpEndpoint;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.Endpoint;
import org.gridspace.jeri.BoundServerSocketFactory;
import org.gridspace.jeri.SilenceLimit;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;

/** Makes administrative remote calls to the host that leads a space, on the port that clients connect to. Stateless. */
@Internal
public final class HostCalls {
    private HostCalls() {}

    /** A remote call to a host. */
    interface Call<T> {
        T on(SpaceControl host) throws RemoteException;
    }

    /** Returns a stub that connects with the default credentials of the process. */
    public static SpaceControl at(String host, int port, UUID space) {
        return at(host, port, space, ProcessCredentials.identity());
    }

    /** Returns a serializable stub for the administrative interface of the space at the given host and port. */
    @SuppressWarnings("NullAway") // River accepts null for "no constraints"
    public static SpaceControl at(String host, int port, UUID space, Identity identity) {
        var id = UuidFactory.create(space.getMostSignificantBits(), space.getLeastSignificantBits());
        var object = new BasicObjectEndpoint(
                TcpEndpoint.getInstance(host, port, BoundServerSocketFactory.serverClientSockets(identity)), id, false);
        return (SpaceControl) Proxy.newProxyInstance(
                SpaceControl.class.getClassLoader(),
                new Class<?>[] {SpaceControl.class, RemoteMethodControl.class},
                new BasicInvocationHandler(object, null));
    }

    /** Makes a call on the space's current leader, first waiting for the space to be reachable, as any request does. */
    static <T> T make(Call<T> call, RemoteSpace space) throws RemoteException {
        SpaceClient client = space.client();
        BlockingCalls.await(client.census());
        Endpoint now = client.session().place();
        SpaceControl host = at(now.host(), now.port(), now.spaceId(), client.identity());
        return call.on(SilenceLimit.SLOW_CALLS.applyTo(host, SpaceControl.class));
    }

    /** Returns whether the failure means that the call reached no server object and therefore had no effect. */
    static boolean wasNotDelivered(RemoteException failure) {
        return failure instanceof ConnectException
                || failure instanceof ConnectIOException
                || failure instanceof UnknownHostException
                || failure instanceof NoSuchObjectException
                || failure instanceof ServerException && failure.getCause() instanceof NoSuchObjectException;
    }
}
