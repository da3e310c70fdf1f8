package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.server.replication.disk.HostDirectory;

/**
 * Deletes the files of a replica after its space has been destroyed or this host has been removed from the space.
 * Thread-safe. The host synchronizes on this object, so that it does not create a new replica while the old replica's
 * files are being deleted.
 */
final class ReplicaDiscarder {
    private static final System.Logger LOG = System.getLogger(ReplicaDiscarder.class.getName());

    private final HostDirectory directory;
    private final Set<UUID> removed = ConcurrentHashMap.newKeySet();

    ReplicaDiscarder(HostDirectory directory) {
        this.directory = directory;
    }

    /** Records that this host was removed from the space. */
    void markRemoved(UUID space) {
        removed.add(space);
    }

    /** Records that this host stores the space again. */
    void markStored(UUID space) {
        removed.remove(space);
    }

    /** Deletes the files of all destroyed spaces, whose replicas must be closed. */
    void discardDestroyed() {
        try {
            directory.spaces().stream().filter(directory::isDestroyed).forEach(this::discardIfGone);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot list the spaces of this host; the next start deletes the destroyed ones", e);
        }
    }

    /** Deletes the files of a closed replica if they are no longer needed. */
    void discardIfGone(UUID space) {
        if (directory.isDestroyed(space) || removed.remove(space)) {
            try {
                directory.discard(space);
            } catch (IOException e) {
                LOG.log(Level.WARNING, "cannot delete the unused files of space " + space + ": " + e.getMessage());
            }
        }
    }
}
