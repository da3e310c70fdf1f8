package org.gridspace.discovery;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.Collection;
import java.util.NoSuchElementException;
import net.jini.core.constraint.InvocationConstraints;
import net.jini.jeri.Endpoint;
import net.jini.jeri.OutboundRequest;
import net.jini.jeri.OutboundRequestIterator;
import org.jspecify.annotations.Nullable;

/**
 * Sends the Jini calls of a tracker's proxy through a {@link TrackerSession}. It is serialized as the endpoint that it
 * replaces, so the proxy also works in another process. Thread-safe.
 */
final class SessionEndpoint implements Endpoint, Serializable {
    private static final long serialVersionUID = 1L;

    private final transient TrackerSession session;
    private final transient Endpoint replaced;

    SessionEndpoint(TrackerSession session, Endpoint replaced) {
        this.session = session;
        this.replaced = replaced;
    }

    /** Leaves a call with requirements to the replaced endpoint, which knows whether it can meet them. */
    @Override
    public OutboundRequestIterator newRequest(InvocationConstraints constraints) {
        return constraints.requirements().isEmpty() ? new Call(session) : replaced.newRequest(constraints);
    }

    private Object writeReplace() {
        return replaced;
    }

    private Object readResolve() throws InvalidObjectException {
        throw new InvalidObjectException("this endpoint is never serialized");
    }

    /** The only attempt of one call. It is sent when JERI first reads the response. Confined to the calling thread. */
    private static final class Call extends InputStream implements OutboundRequestIterator, OutboundRequest {
        private final TrackerSession session;
        private final ByteArrayOutputStream request = new ByteArrayOutputStream();
        private @Nullable InputStream response;
        private boolean hasBegun;
        private boolean isSent;

        Call(TrackerSession session) {
            this.session = session;
        }

        @Override
        public boolean hasNext() {
            return !hasBegun;
        }

        @Override
        public OutboundRequest next() {
            if (hasBegun) {
                throw new NoSuchElementException();
            }
            hasBegun = true;
            return this;
        }

        @Override
        @SuppressWarnings("rawtypes") // River's signature
        public void populateContext(Collection context) {
            // JERI needs no information about the connection.
        }

        @Override
        public InvocationConstraints getUnfulfilledConstraints() {
            return InvocationConstraints.EMPTY;
        }

        @Override
        public OutputStream getRequestOutputStream() {
            return request;
        }

        @Override
        public InputStream getResponseInputStream() {
            return this;
        }

        @Override
        public int read() throws IOException {
            return response().read();
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return response().read(bytes, from, length);
        }

        private InputStream response() throws IOException {
            if (!isSent) {
                isSent = true;
                response = new ByteArrayInputStream(session.request(TrackerFrame.Type.CALL, request.toByteArray()));
            }
            if (response == null) {
                throw new IOException("the call to the tracker has failed");
            }
            return response;
        }

        @Override
        public boolean getDeliveryStatus() {
            return isSent;
        }

        @Override
        public void abort() {
            // A call holds nothing but memory.
        }
    }
}
