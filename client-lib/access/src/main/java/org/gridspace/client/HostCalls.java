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
import org.gridspace.client.session.Endpoint;
import org.gridspace.jeri.OwnSockets;

/** Calls to the host that leads a space, at the port where clients find it. Stateless. */
public final class HostCalls {
    private HostCalls() {}

    /** A call to a host. */
    interface Call<T> {
        T on(SpaceControl host) throws RemoteException;
    }

    /** A stub for what administrators call there. It can be serialized. */
    @SuppressWarnings("NullAway") // River takes null for "no constraints"
    public static SpaceControl at(String host, int port, UUID space) {
        var id = UuidFactory.create(space.getMostSignificantBits(), space.getLeastSignificantBits());
        var object = new BasicObjectEndpoint(TcpEndpoint.getInstance(host, port, OwnSockets.toServers()), id, false);
        return (SpaceControl) Proxy.newProxyInstance(
                SpaceControl.class.getClassLoader(),
                new Class<?>[] {SpaceControl.class, RemoteMethodControl.class},
                new BasicInvocationHandler(object, null));
    }

    /** Makes a call where the space is now: waits for it as its other calls do. */
    static <T> T make(Call<T> call, RemoteSpace space) throws RemoteException {
        SpaceClient client = space.client();
        Outcomes.await(client.census());
        Endpoint now = client.session().place();
        return call.on(at(now.host(), now.port(), now.spaceId()));
    }

    /** Whether a call that failed so has done nothing, as there's nobody who does it. */
    static boolean wasHeardByNobody(RemoteException failure) {
        return failure instanceof ConnectException
                || failure instanceof ConnectIOException
                || failure instanceof UnknownHostException
                || failure instanceof NoSuchObjectException
                || failure instanceof ServerException && failure.getCause() instanceof NoSuchObjectException;
    }
}
