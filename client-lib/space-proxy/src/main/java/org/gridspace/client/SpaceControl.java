package org.gridspace.client;

import com.sun.jini.admin.DestroyAdmin;
import java.rmi.Remote;
import java.rmi.RemoteException;
import org.gridspace.annotation.Internal;

/** The remote administration interface of a space's host, called over JERI. Thread-safe. */
@Internal
public interface SpaceControl extends Remote, AttributeAdmin, DestroyAdmin {
    /**
     * Starts a backup of the space's current state. The space keeps serving requests during the backup.
     *
     * @return the number that identifies the backup
     * @throws RemoteException if a backup cannot be started now
     */
    long beginBackup() throws RemoteException;

    /**
     * Returns the next chunk of a backup, or the previous chunk again. An empty chunk marks the end.
     *
     * @param backup the number returned by {@link #beginBackup}
     * @param chunk the index of the chunk, starting at 0
     * @throws RemoteException if the backup is no longer in progress
     */
    byte[] backup(long backup, long chunk) throws RemoteException;
}
