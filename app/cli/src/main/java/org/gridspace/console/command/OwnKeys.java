package org.gridspace.console.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.gridspace.console.node.Control;
import org.gridspace.console.node.NodeFiles;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.tracker.authority.Authority;

/** This machine's keys, for the commands that make and change them. */
final class OwnKeys {
    private OwnKeys() {}

    /** The folder, which has to have no keys yet. */
    static KeyFolder empty() throws IOException {
        return empty(used(Keys.ownFolder()));
    }

    /** The same of any. */
    static KeyFolder empty(KeyFolder folder) throws IOException {
        if (folder.hasKeys()) {
            Member member = Membership.in(folder, Clock.systemUTC()).member();
            throw new CommandFailed(
                    ExitCode.TAKEN,
                    "this machine is " + member + " in " + member.grid() + " already; to leave that grid, move "
                            + folder.path() + " away");
        }
        return folder;
    }

    /** The grid's authority, which has to be on this machine. */
    static Authority authority() throws IOException {
        KeyFolder folder = used(Keys.folder());
        if (!folder.hasKeys()) {
            throw Misuse.of("there are no keys in " + folder.path() + ": `gridspace keys init GRID` begins a grid");
        }
        Authority authority = Authority.of(Membership.in(folder, Clock.systemUTC()))
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.DENIED,
                        "the grid's authority isn't here: do this on the machine where `gridspace keys init` was run"));
        authority.tend();
        return authority;
    }

    private static KeyFolder used(Optional<KeyFolder> folder) {
        return folder.orElseThrow(() -> Misuse.of(Keys.VARIABLE + " says that no keys are to be used"));
    }

    /** Lets this user's node take new keys in, and says so; or says that the machine's node won't. */
    static void tellNode(PrintWriter out) {
        List<Path> running = NodeCard.running();
        try {
            if (running.contains(UserFolder.own())) {
                List<Map<String, String>> nodes =
                        Control.order(new NodeFiles(UserFolder.own()), "look", Duration.ofMinutes(1));
                out.println("this machine's node takes part; `gridspace node status` says how");
                nodes.forEach(node ->
                        node.getOrDefault("problems", "").lines().forEach(problem -> out.println("but: " + problem)));
            } else if (!running.isEmpty()) {
                out.println(
                        "these keys are this user's; the node of the whole machine gets its own by the same command as root");
            }
        } catch (IOException e) {
            out.println("this machine's node doesn't answer: " + e.getMessage());
        }
    }

    /** Whether a node runs that uses the keys which are made here. */
    static boolean hasNode() {
        return NodeCard.running().contains(UserFolder.own());
    }

    /** A name as it was typed, in small letters. */
    static String name(String typed) {
        return Misuse.told(() -> Member.requireName(typed.toLowerCase(Locale.ROOT)));
    }
}
