package org.gridspace.client;

import java.rmi.RemoteException;
import net.jini.admin.JoinAdmin;
import org.gridspace.annotation.Internal;

/**
 * A {@link JoinAdmin} that supports lookup attributes of any class. Attributes are sent as the bytes of
 * {@code com.sun.jini.reggie.AttributeForms}, and the administered member never deserializes them. Thread-safe.
 */
@Internal
public interface AttributeAdmin extends JoinAdmin {
    /** Returns all lookup attributes in encoded form. */
    byte[] attributes() throws RemoteException;

    /** Adds encoded attributes, like {@link #addLookupAttributes}. */
    void addAttributes(byte[] attributes) throws RemoteException;

    /** Modifies attributes using encoded templates and values, like {@link #modifyLookupAttributes}. */
    void modifyAttributes(byte[] templates, byte[] attributes) throws RemoteException;
}
