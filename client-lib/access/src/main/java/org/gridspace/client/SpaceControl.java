package org.gridspace.client;

import com.sun.jini.admin.DestroyAdmin;
import java.rmi.Remote;
import java.rmi.RemoteException;

/** What a space's host does for administrators, as an object that is called over JERI. Thread-safe. */
public interface SpaceControl extends Remote, AttributeAdmin, DestroyAdmin {
    /**
     * Begins a backup of the space as it is now. The space goes on meanwhile.
     *
     * @return its number
     * @throws RemoteException if there can't be one now; hosts of the first release make none
     */
    long beginBackup() throws RemoteException;

    /**
     * The next piece of a backup, or the last one again; an empty one ends it.
     *
     * @param backup its number
     * @param piece the number of the piece, from 0 on
     * @throws RemoteException if the backup isn't being made any more
     */
    byte[] backup(long backup, long piece) throws RemoteException;
}
