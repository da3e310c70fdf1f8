package org.gridspace.cli.command.grid;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.ConnectionOptions;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.server.host.KnownHosts;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.ReplicaSet;
import org.gridspace.server.replication.peers.TransferRoom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace replicas SPACE}, which lists or replaces the replica hosts of a space. */
@Command(
        name = "replicas",
        header = "List the replica hosts of a space, or replace one.",
        description = {
            "List the hosts that store a replica of SPACE, leader first, with the time"
                    + " since each follower last responded. To identify a HOST, use the name of"
                    + " its own space, its address, or a prefix of its ID."
        })
public final class ReplicasCommand extends BaseCommand {
    @Mixin
    private ConnectionOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "SPACE", description = "Name of the space.")
    private String space;

    @Option(
            names = "--replace",
            paramLabel = "HOST",
            description = "Host whose replica is moved to another host, for example because it has failed"
                    + " or is being retired. Default: none; only list the hosts.")
    private @Nullable String hostToReplace;

    @Option(
            names = "--with",
            paramLabel = "HOST",
            description = "Host that takes over the replica. Requires --replace."
                    + " Default: any host that has no replica of SPACE.")
    private @Nullable String replacement;

    @Override
    public Integer call() throws Exception {
        if (replacement != null && hostToReplace == null) {
            throw UsageErrors.of("--with " + replacement + " requires --replace HOST");
        }
        try (TrackerLookup grid = network.findTracker(err())) {
            SpaceLeaderClient leader = SpaceLeaderClient.query(grid, space, err());
            KnownHosts hosts = leader.hosts();
            ReplicaSet replicaSet = leader.replicaSet();
            if (hostToReplace != null) {
                HostPeer gone = findHost("--replace", hostToReplace, members(replicaSet), hosts);
                replicaSet = leader.replace(gone, chooseReplacement(replicaSet, hosts), err());
            }
            print(replicaSet, hosts);
        }
        return ExitCode.DONE.number();
    }

    private static List<HostPeer> members(ReplicaSet replicaSet) {
        List<HostPeer> members = new ArrayList<>(List.of(replicaSet.leader()));
        replicaSet.followers().forEach(follower -> members.add(follower.peer()));
        return members;
    }

    private HostPeer chooseReplacement(ReplicaSet replicaSet, KnownHosts hosts) {
        List<String> taken =
                new ArrayList<>(members(replicaSet).stream().map(HostPeer::id).toList());
        replicaSet.followers().stream()
                .filter(follower -> replacement != null
                        && !follower.votes()
                        && follower.room().isLacking())
                .forEach(refused -> taken.remove(refused.peer().id())); // its disk may have room by now
        List<HostPeer> free =
                hosts.all().stream().filter(host -> !taken.contains(host.id())).toList();
        if (free.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "no other host is available to store the replica; start one with --data");
        }
        return replacement == null ? free.get(0) : findHost("--with", replacement, free, hosts);
    }

    private static HostPeer findHost(String option, String text, List<HostPeer> among, KnownHosts hosts) {
        List<HostPeer> found = among.stream()
                .filter(host -> hosts.name(host).equals(text)
                        || host.address().equals(text)
                        || host.id().startsWith(text))
                .toList();
        if (found.size() != 1) {
            throw UsageErrors.of(option + " " + text + ": "
                    + (found.isEmpty() ? "matches no host" : "matches several hosts")
                    + " among "
                    + String.join(", ", among.stream().map(HostPeer::address).toList()));
        }
        return found.get(0);
    }

    private void print(ReplicaSet replicaSet, KnownHosts hosts) {
        if (output.json()) {
            List<Object> replicas = new ArrayList<>();
            replicas.add(json(replicaSet.leader(), hosts, "leads", 0, TransferRoom.NONE));
            replicaSet
                    .followers()
                    .forEach(follower -> replicas.add(
                            json(follower.peer(), hosts, follower.role(), follower.silentMillis(), follower.room())));
            Object heldBackBy =
                    outdatedHosts(replicaSet).stream().map(HostPeer::address).toList();
            Json.print(
                    out(),
                    Json.object(
                            "space",
                            space,
                            "level",
                            replicaSet.level(),
                            "heldBackBy",
                            heldBackBy,
                            "replicas",
                            replicas));
            return;
        }
        var table = new Table("HOST", "ADDRESS", "ROLE", "SILENT", "ID");
        HostPeer leader = replicaSet.leader();
        table.add(hosts.name(leader), leader.address(), "leads", "", leader.id());
        for (FollowerStatus follower : replicaSet.followers()) {
            HostPeer peer = follower.peer();
            String silent = follower.silentMillis() / 1_000 + " s";
            boolean isSilent = follower.silentMillis() >= FollowerStatus.SILENT_MILLIS;
            String role = isSilent && !follower.room().isLacking() ? "not responding" : follower.role();
            String name = hosts.name(peer);
            table.add(name.isEmpty() ? "(unknown)" : name, peer.address(), role, silent, peer.id());
        }
        table.print(out());
        for (FollowerStatus follower : replicaSet.followers()) {
            if (follower.room().isLacking()) {
                out().println("the replica at " + follower.peer().address() + " is behind: "
                        + follower.room().text() + "; make room there, or move it with --replace");
            }
        }
        out().println(level(replicaSet, hosts));
    }

    /**
     * Returns the followers whose older release prevents the space from moving to the leader's newest feature level.
     */
    private static List<HostPeer> outdatedHosts(ReplicaSet replicaSet) {
        return replicaSet.followers().stream()
                .filter(follower -> follower.level() > 0 && follower.level() < replicaSet.newest())
                .filter(follower -> replicaSet.level() < replicaSet.newest())
                .map(FollowerStatus::peer)
                .toList();
    }

    private static String level(ReplicaSet replicaSet, KnownHosts hosts) {
        List<HostPeer> outdatedHosts = outdatedHosts(replicaSet);
        if (outdatedHosts.isEmpty()) {
            return "feature level " + replicaSet.level();
        }
        return "feature level " + replicaSet.level() + "; to reach level " + replicaSet.newest() + ", upgrade "
                + String.join(
                        ", ",
                        outdatedHosts.stream()
                                .map(host -> hosts.name(host) + " (" + host.address() + ")")
                                .toList());
    }

    private static Object json(HostPeer host, KnownHosts hosts, String role, long silentMillis, TransferRoom room) {
        return Json.object(
                "host", hosts.name(host),
                "id", host.id(),
                "address", host.address(),
                "role", role,
                "silentMillis", silentMillis,
                "neededBytes", room.neededBytes(),
                "availableBytes", room.availableBytes());
    }
}
