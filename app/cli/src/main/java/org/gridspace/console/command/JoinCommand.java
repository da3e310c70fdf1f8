package org.gridspace.console.command;

import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import javax.net.ssl.SSLException;
import org.gridspace.console.node.NodeFiles;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.Joining;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.keys.Token;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace join HOST TOKEN}: makes this machine a member. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        header = "Makes this machine a member of a grid with keys.",
        description = {
            "Type it as `gridspace keys issue` has printed it. From then on commands and programs of this user find the tracker and the "
                    + "keys by themselves."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class JoinCommand extends GridCommand {
    @Parameters(
            index = "0",
            paramLabel = "HOST",
            description = "The tracker that has the grid's authority: HOST or HOST:PORT.")
    private String host;

    @Parameters(index = "1", paramLabel = "TOKEN", description = "What `gridspace keys issue` has made.")
    private String token;

    @Option(
            names = "--further",
            paramLabel = "NAME",
            description =
                    "Join one more grid, in which this machine's node takes part as well; its files are in grids/NAME.")
    private @Nullable String further;

    @Override
    public Integer call() throws Exception {
        TrackerAddress tracker = Misuse.checking("HOST", TrackerAddress::parse).apply(host);
        Token parsed = Misuse.told(() -> Token.parse(token));
        KeyFolder folder = further == null
                ? OwnKeys.empty()
                : OwnKeys.empty(new NodeFiles(UserFolder.own())
                        .grid(OwnKeys.name(further))
                        .keys());
        Membership joined;
        try {
            joined = Joining.join(new HostPort(tracker.host(), tracker.port()), parsed, folder, Clock.systemUTC());
        } catch (SSLException e) {
            throw new CommandFailed(
                    ExitCode.UNREACHABLE,
                    tracker
                            + " broke the handshake off: a tracker with keys is started after `gridspace keys init`, and without --insecure-network",
                    e);
        } catch (SocketException | SocketTimeoutException e) {
            throw new CommandFailed(
                    ExitCode.UNREACHABLE,
                    "no tracker answers at " + tracker + " (" + e.getMessage()
                            + "): start it there with `gridspace tracker --host ADDRESS`",
                    e);
        }
        Member member = joined.member();
        LocalDate end = LocalDate.ofInstant(joined.certificate().getNotAfter().toInstant(), ZoneOffset.UTC);
        out().println("joined " + member.grid() + " as " + member + "; renewed by itself, at the latest on " + end);
        OwnKeys.tellNode(out());
        return ExitCode.DONE.number();
    }
}
