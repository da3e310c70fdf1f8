package org.gridspace.tracker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.rmi.server.ServerNotActiveException;
import java.util.Collection;
import net.jini.core.constraint.InvocationConstraints;
import net.jini.export.ServerContext;
import net.jini.io.UnsupportedConstraintException;
import net.jini.io.context.ClientHost;
import net.jini.jeri.Endpoint;
import net.jini.jeri.InboundRequest;
import net.jini.jeri.RequestDispatcher;
import net.jini.jeri.ServerEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * A JERI server endpoint that adds the calls from sessions to those from a TCP endpoint. Both pass through the same
 * dispatcher, and so through the same filters and access checks. Proxies name only the TCP endpoint. Thread-safe.
 */
final class SessionCalls implements ServerEndpoint, ServerEndpoint.ListenEndpoint {
    private final ServerEndpoint tcp;
    private volatile @Nullable RequestDispatcher dispatcher;

    SessionCalls(ServerEndpoint tcp) {
        this.tcp = tcp;
    }

    /** Returns whether the current thread is serving a call from a session. */
    static boolean isServingOne() {
        try {
            return ServerContext.getServerContextElement(ClientHost.class) instanceof Caller;
        } catch (ServerNotActiveException e) {
            return false;
        }
    }

    /**
     * Makes a call on the current thread, and returns JERI's response.
     *
     * @param caller the remote address, which names the member in a secured grid
     */
    byte[] call(byte[] request, InetAddress caller) throws IOException {
        RequestDispatcher present = dispatcher;
        if (present == null) {
            throw new IOException("the lookup service has stopped");
        }
        var call = new Call(request, new Caller(caller));
        present.dispatch(call);
        if (call.isAborted) {
            throw new IOException("the lookup service cannot serve the call");
        }
        return call.response.toByteArray();
    }

    @Override
    public InvocationConstraints checkConstraints(InvocationConstraints constraints)
            throws UnsupportedConstraintException {
        return tcp.checkConstraints(constraints);
    }

    @Override
    public Endpoint enumerateListenEndpoints(ListenContext context) throws IOException {
        context.addListenEndpoint(this);
        return tcp.enumerateListenEndpoints(context);
    }

    @Override
    public void checkPermissions() {
        // The tracker's port is already open.
    }

    @Override
    public ListenHandle listen(RequestDispatcher requests) {
        dispatcher = requests;
        return new Handle();
    }

    private final class Handle implements ListenHandle, ListenCookie {
        @Override
        public void close() {
            dispatcher = null;
        }

        @Override
        public ListenCookie getCookie() {
            return this;
        }
    }

    private record Caller(InetAddress address) implements ClientHost {
        @Override
        public InetAddress getClientHost() {
            return address;
        }
    }

    /** One call, which is complete in memory. */
    private final class Call implements InboundRequest {
        final ByteArrayOutputStream response = new ByteArrayOutputStream();
        private final InputStream request;
        private final Caller caller;
        boolean isAborted;

        Call(byte[] request, Caller caller) {
            this.request = new ByteArrayInputStream(request);
            this.caller = caller;
        }

        @Override
        public void checkPermissions() {
            // The connection has already been accepted.
        }

        @Override
        public InvocationConstraints checkConstraints(InvocationConstraints constraints)
                throws UnsupportedConstraintException {
            return tcp.checkConstraints(constraints);
        }

        @Override
        @SuppressWarnings({"rawtypes", "unchecked"}) // River's signature
        public void populateContext(Collection context) {
            context.add(caller);
        }

        @Override
        public InputStream getRequestInputStream() {
            return request;
        }

        @Override
        public OutputStream getResponseOutputStream() {
            return response;
        }

        @Override
        public void abort() {
            isAborted = true;
        }
    }
}
