package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.keys.Identity;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of a space as reported by its leader. Immutable.
 *
 * @param leader the leader
 * @param followers the other members, and the hosts that cannot become members for lack of disk space
 * @param level the feature level of the space
 * @param newest the highest feature level that the leader supports
 */
public record ReplicaSet(HostPeer leader, List<FollowerStatus> followers, int level, int newest) {
    static final HostMessageCodec<ReplicaSet> FORMAT = new HostMessageCodec<>(ReplicaSet::write, ReplicaSet::read);
    private static final int MAX_MEMBERS = 100;
    /** Long, because a new replica must first receive all data. If the leader exits, the call fails at once anyway. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofDays(1);

    /** Copies the list of followers. */
    public ReplicaSet {
        followers = List.copyOf(followers);
    }

    /**
     * A request to the leader.
     *
     * @param space the ID of the space
     * @param change the replacement to make before replying, or null to only list the members
     * @param recruits whether a request without a change first makes the leader add the missing replicas
     */
    public record Request(UUID space, @Nullable Change change, boolean recruits) {
        static final HostMessageCodec<Request> FORMAT = new HostMessageCodec<>(Request::write, Request::read);
        private static final int REPLACE = 1;
        private static final int RECRUIT = 2;

        private void write(DataOutputStream out) throws IOException {
            HostMessageCodec.write(out, space);
            out.writeByte(change != null ? REPLACE : recruits ? RECRUIT : 0);
            if (change != null) {
                HostMessageCodec.write(out, UUID.fromString(change.leaver));
                change.newcomer.write(out);
            }
        }

        private static Request read(DataInputStream in) throws IOException {
            UUID space = HostMessageCodec.id(in);
            int action = in.readUnsignedByte();
            Change change =
                    action == REPLACE ? new Change(HostMessageCodec.id(in).toString(), HostPeer.read(in)) : null;
            return new Request(space, change, action == RECRUIT);
        }
    }

    /**
     * The replacement of one host by another.
     *
     * @param leaver the ID of the host to remove
     * @param newcomer the host to add
     */
    public record Change(String leaver, HostPeer newcomer) {}

    /**
     * Requests the members of a space from its leader.
     *
     * @param address the replication address ({@code HOST:PORT}) of the leader's host
     * @param timeout the maximum time to wait for the reply
     * @throws IOException if the host does not respond or is not the leader
     */
    public static ReplicaSet of(UUID space, String address, Duration timeout, Identity identity) throws IOException {
        return HostRpc.of(identity).replicaSet(address, new Request(space, null, false), timeout);
    }

    /** Makes the leader add the missing replicas for which it finds hosts, and returns when they vote. See {@link #of}. */
    public static void recruit(UUID space, String address, Duration timeout, Identity identity) throws IOException {
        HostRpc.of(identity).replicaSet(address, new Request(space, null, true), timeout);
    }

    /**
     * Moves a replica from one host to another. Returns when the new host has caught up and votes.
     *
     * @throws IOException if the host does not respond or is not the leader, or the change fails; the message gives the
     *     reason
     */
    public static ReplicaSet replace(UUID space, String address, String leaver, HostPeer newcomer, Identity identity)
            throws IOException {
        return HostRpc.of(identity)
                .replicaSet(address, new Request(space, new Change(leaver, newcomer), false), CHANGE_TIMEOUT);
    }

    private void write(DataOutputStream out) throws IOException {
        leader.write(out);
        HostMessageCodec.writeAll(out, followers, (follower, to) -> {
            follower.peer().write(to);
            to.writeBoolean(follower.votes());
            to.writeLong(follower.silentMillis());
        });
        ExtensionFields.ofSupportedLevel(newest)
                .with(ExtensionFields.ExtensionField.SPACE, level)
                .write(out);
        for (FollowerStatus follower : followers) {
            ExtensionFields.ofSupportedLevel(follower.level())
                    .with(follower.room())
                    .write(out);
        }
    }

    private static ReplicaSet read(DataInputStream in) throws IOException {
        HostPeer leader = HostPeer.read(in);
        List<FollowerStatus> followers = HostMessageCodec.readAll(
                in,
                MAX_MEMBERS,
                more -> new FollowerStatus(HostPeer.read(more), more.readBoolean(), more.readLong(), 0));
        ExtensionFields facts = ExtensionFields.read(in);
        List<FollowerStatus> known = new ArrayList<>();
        for (FollowerStatus follower : followers) {
            ExtensionFields extension = ExtensionFields.read(in);
            int level = (int) extension.get(ExtensionFields.ExtensionField.LEVEL);
            known.add(new FollowerStatus(
                    follower.peer(), follower.votes(), follower.silentMillis(), level, extension.transferRoom()));
        }
        return new ReplicaSet(leader, known, facts.spaceLevel(), facts.level());
    }
}
