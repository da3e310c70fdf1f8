package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.disk.HostTaken;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.HostPeer;
import org.jspecify.annotations.Nullable;

/** What a host does about its replicas when its {@link Neighbours} have told it something. Thread-safe. */
final class Housekeeping implements Neighbours.Home {
    private static final Logger LOG = System.getLogger(Housekeeping.class.getName());
    private static final long REMIND_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How often the others are asked whether they have removed this host: for a moment nobody may lead. */
    private static final int REMOVAL_QUESTIONS = 3;

    private static final long QUESTION_MILLIS = 1_000;

    private final RaftHost host;
    private final HostDirectory directory;
    private final ConcurrentHashMap<UUID, Long> reminded = new ConcurrentHashMap<>();

    Housekeeping(RaftHost host, HostDirectory directory) {
        this.host = host;
        this.directory = directory;
    }

    @Override
    public @Nullable HostPeer self() {
        return host.self();
    }

    @Override
    public HostPeer reached() {
        HostPeer self = host.self();
        return self != null ? self : new HostPeer(host.id(), host.address(), host.address());
    }

    @Override
    public Facts facts() {
        return Facts.follows(host.level());
    }

    @Override
    public Collection<HostedGroup> groups() {
        return host.seatedGroups();
    }

    @Override
    public boolean isDestroyed(UUID space) {
        return directory.isDestroyed(space);
    }

    @Override
    public void destroyed(UUID space) throws IOException {
        directory.destroyed(space);
        LOG.log(Level.INFO, "space " + space + " was destroyed");
        host.inBackground(() -> host.guests().destroyed(space)); // before it has another leader
    }

    @Override
    public boolean keeps(UUID space) {
        return Files.exists(directory.group(space));
    }

    @Override
    public void removed(HostedGroup group) {
        try {
            if (!directory.isDoubtful(group.space())) {
                directory.doubt(group.space(), group.others());
            }
            group.isRemoved();
            host.guests().removed(group.space());
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "space " + group.space() + " has other members now, but that can't be noted here: "
                            + e.getMessage());
        }
    }

    /** A replica was closed by Ratis: this host was removed, which nobody may have told it yet, or the replica has failed for that reason. */
    void ended(HostedGroup group, Exception otherwise, Neighbours neighbours) {
        ended(group, otherwise, neighbours, REMOVAL_QUESTIONS);
    }

    private void ended(HostedGroup group, Exception otherwise, Neighbours neighbours, int questions) {
        host.inBackground(() -> {
            if (neighbours.haveReplaced(group.self(), group.space(), group.others())) {
                removed(group);
            } else if (questions > 1) {
                host.after(QUESTION_MILLIS, () -> ended(group, otherwise, neighbours, questions - 1));
            } else {
                group.log().failed(otherwise);
            }
        });
    }

    @Override
    public void giveWay(String address) {
        HostTaken taken = HostTaken.byTwin(directory.path(), address);
        groups().forEach(group -> group.log().failed(taken));
    }

    @Override
    public void putBack() throws IOException {
        LOG.log(
                Level.WARNING,
                directory.path()
                        + " was put back from a backup, as other hosts know: they are asked for what is missing");
        List<UUID> open = groups().stream()
                .filter(group -> !group.isSuspected())
                .map(HostedGroup::space)
                .toList();
        for (UUID space : directory.spaces()) {
            List<HostPeer> members = directory.members(space);
            if (members.size() > 1 && !directory.isDoubtful(space) && !open.contains(space)) {
                directory.doubt(space, members);
            }
        }
        groups().stream().filter(HostedGroup::isSuspected).forEach(HostedGroup::confirmDoubt);
    }

    @Override
    public void recognised(HostedGroup group) {
        if (directory.isDoubtful(group.space())) {
            group.confirmDoubt();
        } else {
            group.settleDoubt();
            group.open();
        }
    }

    @Override
    public void lookSoon() {
        host.lookSoon();
    }

    @Override
    public void trust(HostedGroup group) {
        LOG.log(
                Level.WARNING,
                "space " + group.space()
                        + ": so many of its hosts may have missed something that there's no leader; all were asked, and this one goes on with what it has kept. The last moments before may be lost");
        group.settleDoubt();
        group.open();
    }

    @Override
    public void waitsFor(HostedGroup group, List<HostPeer> hosts) {
        long now = System.nanoTime();
        Long before = reminded.get(group.space());
        if (before != null && now - before < REMIND_NANOS) {
            return;
        }
        reminded.put(group.space(), now);
        LOG.log(
                Level.WARNING,
                "space " + group.space()
                        + ": this host has missed something of it, and it has no leader. It is served again as soon as these hosts have been heard, too: "
                        + hosts.stream().map(HostPeer::address).collect(Collectors.joining(", ")));
    }

    @Override
    public void met(@Nullable HostPeer before, HostPeer now) {
        boolean moved = before == null
                ? groups().stream().noneMatch(group -> group.others().stream().anyMatch(now::isAtTheAddressOf))
                : !now.isAtTheAddressOf(before);
        if (moved) {
            LOG.log(Level.INFO, "host " + now.id() + " is at " + now.address() + " now");
            host.proxies().replace(now.toRaft(0, RaftPeerRole.FOLLOWER));
        }
        groups().forEach(group -> group.log().membersChanged());
    }

    /** Forgets the doubts about replicas that take part again. */
    void settle() {
        for (HostedGroup group : groups()) {
            if (group.isSettled() && directory.isDoubtful(group.space())) {
                try {
                    directory.trust(group.space());
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "a mark stays for now", e);
                }
            }
        }
    }
}
