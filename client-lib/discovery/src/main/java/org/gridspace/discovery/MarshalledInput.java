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
import net.jini.io.MarshalInputStream;
import net.jini.io.context.IntegrityEnforcement;
import org.jspecify.annotations.Nullable;

/**
 * Reads marshalled objects as bytes, and turns none into an object by itself: River's readers do, whatever the bytes say. What RMI calls
 * {@code MarshalledObject} and River {@code MarshalledInstance} has the same three fields. Confined to one thread.
 */
final class MarshalledInput extends ObjectInputStream {
    private static final Set<String> MARSHALLED = Set.of("java.rmi.MarshalledObject", "net.jini.io.MarshalledInstance");
    private static final ObjectInputFilter FILTER =
            ObjectInputFilter.Config.createFilter("maxdepth=2;maxarray=1048576;" + Marshalled.class.getName() + ";!*");

    /** What is read in their place. */
    private static final class Marshalled implements Serializable {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("UnusedVariable") // a part of the form
        private int hash;

        @SuppressWarnings("UnusedVariable") // where others would fetch classes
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

    /** The bytes of the next one. */
    byte[] readMarshalled() throws IOException, ClassNotFoundException {
        if (readObject() instanceof Marshalled marshalled && marshalled.objBytes != null) {
            return marshalled.objBytes;
        }
        throw new InvalidObjectException("no marshalled object");
    }

    /** Makes the proxy of a lookup service of such bytes, of classes that are here, behind {@link JiniFilter}. */
    static ServiceRegistrar registrar(byte[] marshalled) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ProxyInput(marshalled)) {
            if (in.readObject() instanceof ServiceRegistrar registrar) {
                return registrar;
            }
            throw new InvalidObjectException("no lookup service's proxy");
        }
    }

    private static final class ProxyInput extends MarshalInputStream {
        ProxyInput(byte[] marshalled) throws IOException {
            super(
                    new ByteArrayInputStream(marshalled),
                    MarshalledInput.class.getClassLoader(),
                    false,
                    null,
                    List.of((IntegrityEnforcement) () -> false));
            setObjectInputFilter(new JiniFilter());
        }

        /** Annotations stand elsewhere, and nothing is fetched. */
        @Override
        protected @Nullable String readAnnotation() {
            return null;
        }
    }
}
