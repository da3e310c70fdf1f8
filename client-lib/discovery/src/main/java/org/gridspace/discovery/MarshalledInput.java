package org.gridspace.discovery;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.List;
import java.util.Set;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.io.context.IntegrityEnforcement;
import net.jini.jeri.BasicInvocationHandler;
import net.jini.jeri.BasicObjectEndpoint;
import org.gridspace.keys.Identity;
import org.jspecify.annotations.Nullable;

/**
 * Reads marshalled objects as raw bytes, unlike River's readers, which deserialize whatever the bytes contain. It
 * handles both RMI's {@code MarshalledObject} and River's {@code MarshalledInstance}, which have the same three fields.
 * Confined to one thread.
 */
final class MarshalledInput extends ObjectInputStream {
    private static final Set<String> MARSHALLED = Set.of("java.rmi.MarshalledObject", "net.jini.io.MarshalledInstance");
    private static final ObjectInputFilter FILTER =
            ObjectInputFilter.Config.createFilter("maxdepth=2;maxarray=1048576;" + Marshalled.class.getName() + ";!*");

    /** The class that is deserialized in place of a marshalled object. */
    private static final class Marshalled implements Serializable {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("UnusedVariable") // part of the serialized form
        private int hash;

        @SuppressWarnings("UnusedVariable") // the codebase annotations, which are ignored
        private byte @Nullable [] locBytes;

        private byte @Nullable [] objBytes;
    }

    MarshalledInput(InputStream in) throws IOException {
        super(in);
        setObjectInputFilter(FILTER);
    }

    @Override
    protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
        ObjectStreamClass read = super.readClassDescriptor();
        return MARSHALLED.contains(read.getName()) ? ObjectStreamClass.lookup(Marshalled.class) : read;
    }

    /** Reads the next marshalled object and returns its bytes. */
    byte[] readMarshalled() throws IOException, ClassNotFoundException {
        if (readObject() instanceof Marshalled marshalled && marshalled.objBytes != null) {
            return marshalled.objBytes;
        }
        throw new InvalidObjectException("invalid discovery response: expected a marshalled object");
    }

    /**
     * Deserializes the proxy of a lookup service, using only local classes that {@link JiniFilter} allows.
     *
     * @param session the session that carries the proxy's calls, or null if the proxy opens its own connections
     */
    static ServiceRegistrar registrar(byte[] marshalled, Identity identity, @Nullable TrackerSession session)
            throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ProxyInput(marshalled, identity, session)) {
            if (in.readObject() instanceof ServiceRegistrar registrar) {
                return registrar;
            }
            throw new InvalidObjectException("invalid discovery response: expected the proxy of a lookup service");
        }
    }

    private static final class ProxyInput extends TrackerReplyInput {
        private final @Nullable TrackerSession session;

        ProxyInput(byte[] marshalled, Identity identity, @Nullable TrackerSession session) throws IOException {
            super(
                    new ByteArrayInputStream(marshalled),
                    MarshalledInput.class.getClassLoader(),
                    List.of((IntegrityEnforcement) () -> false),
                    identity);
            this.session = session;
            setObjectInputFilter(new JiniFilter());
        }

        @Override
        protected Object resolveObject(Object read) throws IOException {
            if (session != null && read instanceof BasicObjectEndpoint object) {
                var endpoint = new SessionEndpoint(session, object.getEndpoint());
                return new BasicObjectEndpoint(endpoint, object.getObjectIdentifier(), false);
            }
            return read instanceof BasicInvocationHandler handler
                    ? new TrackerInvocationHandler(handler, handler.getClientConstraints(), identity())
                    : super.resolveObject(read);
        }

        /** Returns null, because the annotations are stored separately and no classes are downloaded. */
        @Override
        protected @Nullable String readAnnotation() {
            return null;
        }
    }
}
