package org.gridspace.client;

import java.rmi.RemoteException;
import net.jini.admin.JoinAdmin;

/**
 * A registration's administration whose attributes may be of any class: they travel as {@code com.sun.jini.reggie.AttributeForms}, whose bytes these are, and which the
 * member makes no objects of. Thread-safe.
 */
public interface AttributeAdmin extends JoinAdmin {
    /** All attributes. */
    byte[] attributes() throws RemoteException;

    /** As {@link #addLookupAttributes}. */
    void addAttributes(byte[] attributes) throws RemoteException;

    /** As {@link #modifyLookupAttributes}. */
    void modifyAttributes(byte[] templates, byte[] attributes) throws RemoteException;
}
