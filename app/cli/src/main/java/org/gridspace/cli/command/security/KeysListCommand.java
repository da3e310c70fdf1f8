package org.gridspace.cli.command.security;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.cli.output.Table;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.RevocationList;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.tracker.authority.MemberRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code gridspace keys list}, which lists the members that were admitted to the grid. */
@Command(
        name = "list",
        header = "List the members of the grid.",
        description = "Show each member's roles, owner and state, when its certificate or"
                + " token expires, and when it last contacted the tracker.")
public final class KeysListCommand extends BaseCommand {
    @Mixin
    private OutputOptions output;

    private record MemberRow(String name, String roles, String owner, String state, String until, String seen) {}

    @Override
    public Integer call() throws Exception {
        CertificateAuthority authority = LocalCredentials.authority();
        List<MemberRow> lines = new ArrayList<>();
        for (MemberRecord each : authority.members()) {
            Member member = each.member();
            String seen = authority.lastSeen(each).map(Instant::toString).orElse("");
            lines.add(new MemberRow(
                    member.name(),
                    member.rolesText(),
                    member.owner(),
                    state(each, authority.own()),
                    each.until().toString(),
                    seen));
        }
        RevocationList revoked = authority.own().revoked();
        Set<String> unlisted = new TreeSet<>(revoked.names());
        lines.forEach(line -> unlisted.remove(line.name));
        unlisted.forEach(
                name -> lines.add(new MemberRow(name, "", revoked.owners().getOrDefault(name, ""), "revoked", "", "")));
        if (output.json()) {
            Json.print(out(), Json.object("members", lines));
        } else {
            var table = new Table("NAME", "ROLES", "OWNER", "STATE", "GOOD UNTIL", "LAST SEEN");
            lines.forEach(line -> table.add(line.name, line.roles, line.owner, line.state, line.until, line.seen));
            table.print(out());
        }
        return ExitCode.DONE.number();
    }

    private static String state(MemberRecord listing, MemberCredentials own) {
        boolean isExpired = own.now().isAfter(listing.until());
        if (own.revoked().names().contains(listing.member().name())) {
            return "revoked";
        } else if (listing.hasJoined()) {
            return isExpired ? "expired" : "member";
        }
        return isExpired ? "lapsed" : "invited";
    }
}
