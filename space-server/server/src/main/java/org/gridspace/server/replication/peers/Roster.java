package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who keeps the replicas of a space, as its leader knows it. Immutable.
 *
 * @param leader the leader
 * @param followers the other members
 * @param level the level of the space
 * @param newest the newest level that the leader can follow
 */
public record Roster(HostPeer leader, List<FollowerView> followers, int level, int newest) {
    static final HostFormat<Roster> FORMAT = new HostFormat<>(Roster::write, Roster::read);
    private static final int MOST_MEMBERS = 100;
    /** A newcomer has to get everything first, and a leader that ends meanwhile is noticed at once. */
    private static final Duration CHANGE = Duration.ofHours(1);

    /** Copies. */
    public Roster {
        followers = List.copyOf(followers);
    }

    /**
     * What a leader is asked.
     *
     * @param space the space
     * @param change who is to keep it instead of whom before that; null to change nothing
     */
    public record Question(UUID space, @Nullable Change change) {
        static final HostFormat<Question> FORMAT = new HostFormat<>(Question::write, Question::read);

        private void write(DataOutputStream out) throws IOException {
            HostFormat.write(out, space);
            out.writeBoolean(change != null);
            if (change != null) {
                HostFormat.write(out, UUID.fromString(change.leaver));
                change.newcomer.write(out);
            }
        }

        private static Question read(DataInputStream in) throws IOException {
            UUID space = HostFormat.id(in);
            return new Question(
                    space, in.readBoolean() ? new Change(HostFormat.id(in).toString(), HostPeer.read(in)) : null);
        }
    }

    /**
     * One host in the place of another.
     *
     * @param leaver the identity of the one that goes
     * @param newcomer the one that comes
     */
    public record Change(String leaver, HostPeer newcomer) {}

    /**
     * Asks the leader.
     *
     * @param address where other hosts reach the leader's host: HOST:PORT
     * @param patience how long to wait for an answer
     * @throws IOException if it doesn't answer or doesn't lead
     */
    public static Roster of(UUID space, String address, Duration patience) throws IOException {
        return HostLine.ofProcess().roster(address, new Question(space, null), patience);
    }

    /**
     * Has a host keep a replica in the place of another one; returns when the newcomer has all and votes.
     *
     * @throws IOException if it doesn't answer, doesn't lead, or the change fails, whose reason the message says
     */
    public static Roster replace(UUID space, String address, String leaver, HostPeer newcomer) throws IOException {
        return HostLine.ofProcess().roster(address, new Question(space, new Change(leaver, newcomer)), CHANGE);
    }

    private void write(DataOutputStream out) throws IOException {
        leader.write(out);
        HostFormat.writeAll(out, followers, (follower, to) -> {
            follower.peer().write(to);
            to.writeBoolean(follower.votes());
            to.writeLong(follower.silentMillis());
        });
        Facts.follows(newest).and(Facts.Fact.SPACE, level).write(out);
        for (FollowerView follower : followers) {
            (follower.level() == 0 ? Facts.NONE : Facts.follows(follower.level())).write(out);
        }
    }

    private static Roster read(DataInputStream in) throws IOException {
        HostPeer leader = HostPeer.read(in);
        List<FollowerView> followers = HostFormat.readAll(
                in,
                MOST_MEMBERS,
                more -> new FollowerView(HostPeer.read(more), more.readBoolean(), more.readLong(), 0));
        Facts facts = Facts.read(in);
        List<FollowerView> known = new ArrayList<>();
        for (FollowerView follower : followers) {
            Facts its = Facts.read(in);
            int level = its.equals(Facts.NONE) ? 0 : its.level();
            known.add(new FollowerView(follower.peer(), follower.votes(), follower.silentMillis(), level));
        }
        return new Roster(leader, known, facts.space(), facts.level());
    }
}
