package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.gridspace.server.replication.peers.Holding;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.SuspectedReplica;
import org.jspecify.annotations.Nullable;

/**
 * How a replica that is kept here is taken into use again.
 *
 * @param found what there is of it, which Ratis can read
 * @param doubt why it isn't opened yet; null if it is
 */
public record Reopening(StorageCheck found, @Nullable SuspectedReplica doubt) {
    private static final Logger LOG = System.getLogger(Reopening.class.getName());

    /**
     * Decides what becomes of a replica.
     *
     * @param found what is kept of it
     * @param acceptsLoss whether one that nobody else has goes on without what is missing
     * @throws StorageDamaged if it doesn't
     */
    public static Reopening of(HostDirectory directory, UUID space, StorageCheck found, boolean acceptsLoss)
            throws IOException {
        if (!directory.isDoubtful(space)) {
            if (found.isEmpty()) {
                throw new IOException("nothing is kept of space " + space + " in " + directory.group(space));
            }
            if (found.voters().size() < 2 || found.loss() == null && !found.hasLostItsVote()) {
                return trusted(directory, space, found, acceptsLoss);
            }
            directory.doubt(space, found.voters());
        }
        return doubtful(directory, space, found);
    }

    private static Reopening trusted(HostDirectory directory, UUID space, StorageCheck found, boolean acceptsLoss)
            throws IOException {
        accept(found, acceptsLoss);
        List<HostPeer> voters = found.voters();
        directory.members(space, voters);
        return new Reopening(
                found, voters.size() > 1 ? SuspectedReplica.suspicion(voters, directory.id(), found.last()) : null);
    }

    private static Reopening doubtful(HostDirectory directory, UUID space, StorageCheck found) throws IOException {
        List<HostPeer> voters = directory.doubtful(space);
        if (voters.isEmpty()) {
            voters = found.voters();
            directory.doubt(space, voters); // before anything is removed
        }
        accept(found, true);
        if (voters.size() > 1) {
            LOG.log(
                    Level.INFO,
                    "space " + space + ": the leader is asked for a new replica, as this one has missed something");
            var kept = new Holding(
                    Holding.State.DOUBTFUL, found.last().term(), found.last().index());
            return new Reopening(found, new SuspectedReplica(voters, directory.id(), kept));
        }
        LOG.log(Level.WARNING, "space " + space + ": its last moments may be missing here, and nobody else has it");
        directory.trust(space);
        return new Reopening(found, null);
    }

    /**
     * What there is of a space in this directory.
     *
     * @throws StorageDamaged if that isn't all, and less isn't accepted
     */
    public static StorageCheck whole(Path group, boolean acceptsLoss) throws IOException {
        StorageCheck found = StorageCheck.of(group);
        accept(found, acceptsLoss);
        return found;
    }

    private static void accept(StorageCheck found, boolean acceptsLoss) throws IOException {
        Loss loss = found.loss();
        if (loss != null && !acceptsLoss) {
            throw found.refusal(loss);
        }
        if (loss != null) {
            LOG.log(Level.WARNING, loss.text());
        }
        found.mend();
    }
}
