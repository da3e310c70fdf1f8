package org.gridspace.client;

import com.sun.jini.reggie.AttributeForms;
import java.io.IOException;
import java.rmi.RemoteException;
import java.rmi.ServerException;
import java.rmi.UnmarshalException;
import net.jini.core.entry.Entry;
import net.jini.lookup.entry.ServiceControlled;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes a space's lookup attributes, which may be of any class, on behalf of an administrator. It falls
 * back to the standard Jini methods if the program uses Apache
 * River's own classes instead of Gridspace's. Stateless.
 */
final class LookupAttributeEditor {
    private LookupAttributeEditor() {}

    static Entry[] of(AttributeAdmin host) throws RemoteException {
        try {
            return read(host.attributes()).entries().toArray(Entry[]::new);
        } catch (RemoteException | LinkageError e) {
            rethrowUnlessUnsupported(e);
            return host.getLookupAttributes();
        }
    }

    private static AttributeForms read(byte[] bytes) throws RemoteException {
        try {
            return AttributeForms.of(bytes);
        } catch (IOException e) {
            throw new UnmarshalException("cannot decode the lookup attributes of the space", e);
        }
    }

    static void add(AttributeAdmin host, Entry... attributes) throws RemoteException {
        requireNotServiceControlled(attributes);
        try {
            host.addAttributes(AttributeForms.of(attributes).bytes());
        } catch (RemoteException | LinkageError e) {
            rethrowUnlessUnsupported(e);
            host.addLookupAttributes(attributes);
        }
    }

    static void modify(AttributeAdmin host, Entry[] templates, @Nullable Entry[] attributes) throws RemoteException {
        requireNotServiceControlled(templates);
        requireNotServiceControlled(attributes);
        try {
            host.modifyAttributes(
                    AttributeForms.of(templates).bytes(),
                    AttributeForms.of(attributes).bytes());
        } catch (RemoteException | LinkageError e) {
            rethrowUnlessUnsupported(e);
            host.modifyLookupAttributes(templates, attributes);
        }
    }

    private static void requireNotServiceControlled(@Nullable Entry... attributes) {
        for (Entry attribute : attributes) {
            if (attribute instanceof ServiceControlled) {
                throw new SecurityException(
                        "cannot add or modify a ServiceControlled lookup attribute; only the space itself may change it");
            }
        }
    }

    /** Rethrows the failure unless the host lacks the method or this process lacks {@code AttributeForms}. */
    private static void rethrowUnlessUnsupported(Throwable failure) throws RemoteException {
        if (failure instanceof RemoteException e
                && !(e instanceof ServerException
                        && e.getCause() instanceof UnmarshalException unread
                        && unread.getCause() instanceof NoSuchMethodException)) {
            throw e;
        }
    }
}
