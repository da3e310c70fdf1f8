package org.gridspace.console.command;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.console.output.Table;
import org.gridspace.server.host.KnownHosts;
import org.gridspace.server.replication.peers.FollowerView;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.Roster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace replicas SPACE}: which hosts keep a space. */
@Command(
        name = "replicas",
        mixinStandardHelpOptions = true,
        header = "Lists the hosts that keep a space, or replaces one.",
        description = {
            "Lists the hosts that keep a replica of SPACE: the one that leads first, and for how long the others have "
                    + "been silent. A HOST is named by its own space, by its address, or by the beginning of its ID."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class ReplicasCommand extends GridCommand {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "SPACE", description = "The space.")
    private String space;

    @Option(
            names = "--replace",
            paramLabel = "HOST",
            description = "Have another host keep the replica of this one, which may be gone or is to be.")
    private @Nullable String leaver;

    @Option(
            names = "--with",
            paramLabel = "HOST",
            description = "The host that takes over. Default: any that keeps no replica of SPACE.")
    private @Nullable String newcomer;

    @Override
    public Integer call() throws Exception {
        if (newcomer != null && leaver == null) {
            throw Misuse.of("--with " + newcomer + " needs --replace HOST");
        }
        try (GridLookup grid = network.lookup(err())) {
            SpaceLeader leader = SpaceLeader.ask(grid, space, err());
            KnownHosts hosts = leader.hosts();
            Roster roster = leader.roster();
            if (leaver != null) {
                HostPeer gone = one("--replace", leaver, members(roster), hosts);
                roster = leader.replace(gone, instead(roster, hosts), err());
            }
            print(roster, hosts);
        }
        return ExitCode.DONE.number();
    }

    private static List<HostPeer> members(Roster roster) {
        List<HostPeer> members = new ArrayList<>(List.of(roster.leader()));
        roster.followers().forEach(follower -> members.add(follower.peer()));
        return members;
    }

    private HostPeer instead(Roster roster, KnownHosts hosts) {
        List<String> taken = members(roster).stream().map(HostPeer::id).toList();
        List<HostPeer> free =
                hosts.all().stream().filter(host -> !taken.contains(host.id())).toList();
        if (free.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILED, "there's no other host that could keep the replica: start one with --data");
        }
        return newcomer == null ? free.get(0) : one("--with", newcomer, free, hosts);
    }

    private static HostPeer one(String option, String text, List<HostPeer> among, KnownHosts hosts) {
        List<HostPeer> found = among.stream()
                .filter(host -> hosts.name(host).equals(text)
                        || host.address().equals(text)
                        || host.id().startsWith(text))
                .toList();
        if (found.size() != 1) {
            throw Misuse.of(option + " " + text + ": " + (found.isEmpty() ? "no such host" : "several hosts")
                    + " among "
                    + String.join(", ", among.stream().map(HostPeer::address).toList()));
        }
        return found.get(0);
    }

    private void print(Roster roster, KnownHosts hosts) {
        if (output.json()) {
            List<Object> replicas = new ArrayList<>();
            replicas.add(json(roster.leader(), hosts, "leads", 0));
            roster.followers()
                    .forEach(follower ->
                            replicas.add(json(follower.peer(), hosts, role(follower), follower.silentMillis())));
            Object heldBackBy = older(roster).stream().map(HostPeer::address).toList();
            Json.print(
                    out(),
                    Json.object(
                            "space", space, "level", roster.level(), "heldBackBy", heldBackBy, "replicas", replicas));
            return;
        }
        var table = new Table("HOST", "ADDRESS", "ROLE", "SILENT", "ID");
        HostPeer leader = roster.leader();
        table.add(hosts.name(leader), leader.address(), "leads", "", leader.id());
        for (FollowerView follower : roster.followers()) {
            HostPeer peer = follower.peer();
            String silent = follower.silentMillis() / 1_000 + " s";
            table.add(hosts.name(peer), peer.address(), role(follower), silent, peer.id());
        }
        table.print(out());
        out().println(level(roster, hosts));
    }

    /** Those that keep the space from a level that its leader could follow. */
    private static List<HostPeer> older(Roster roster) {
        return roster.followers().stream()
                .filter(follower -> follower.level() > 0 && follower.level() < roster.newest())
                .filter(follower -> roster.level() < roster.newest())
                .map(FollowerView::peer)
                .toList();
    }

    private static String level(Roster roster, KnownHosts hosts) {
        List<HostPeer> older = older(roster);
        if (older.isEmpty()) {
            return "level " + roster.level();
        }
        return "level " + roster.level() + "; level " + roster.newest() + " comes when there's a newer release at "
                + String.join(
                        ", ",
                        older.stream()
                                .map(host -> hosts.name(host) + " (" + host.address() + ")")
                                .toList());
    }

    private static String role(FollowerView follower) {
        return follower.votes() ? "follows" : "catches up";
    }

    private static Object json(HostPeer host, KnownHosts hosts, String role, long silentMillis) {
        return Json.object(
                "host", hosts.name(host),
                "id", host.id(),
                "address", host.address(),
                "role", role,
                "silentMillis", silentMillis);
    }
}
