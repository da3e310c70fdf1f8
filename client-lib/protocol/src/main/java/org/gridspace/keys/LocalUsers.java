package org.gridspace.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gridspace.common.ProgramOutput;
import org.gridspace.disk.UserFolder;

/**
 * Decides which Unix users a process without credentials admits: its own user and root. The system-wide node and the
 * members of its group also admit each other, as those members could use its credentials. Stateless.
 */
public final class LocalUsers {

    /** The message for a user whom a process without credentials has not admitted. */
    public static final String REFUSAL = "a grid without credentials admits only the Unix user who runs it, and the"
            + " system-wide node also its group (adduser NAME gridspace). To share a grid, create credentials with"
            + " `gridspace keys init`, or pass --insecure-network to all of its processes";

    private LocalUsers() {}

    /** Returns whether this process admits the user with the given ID. */
    public static boolean includes(String user) {
        return areAdmitted(user, UserFolder.user(), UserFolder.systemDirectory());
    }

    /** Returns whether this process may use the system-wide node. */
    public static boolean mayUseSystemNode() {
        try {
            String node = String.valueOf(Files.getAttribute(UserFolder.systemDirectory(), "unix:uid"));
            return areAdmitted(UserFolder.user(), node, UserFolder.systemDirectory());
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** @param nodeHome the directory of the system-wide node, whose owner and group are those of the node */
    static boolean areAdmitted(String client, String server, Path nodeHome) {
        if (client.equals(server) || client.equals(SocketOwners.ROOT)) {
            return true;
        }
        try {
            Map<String, Object> home = Files.readAttributes(nodeHome, "unix:uid,gid");
            String node = String.valueOf(home.get("uid"));
            String group = String.valueOf(home.get("gid"));
            return server.equals(node)
                    ? isIn(group, client)
                    : client.equals(node) && (server.equals(SocketOwners.ROOT) || isIn(group, server));
        } catch (IOException | UnsupportedOperationException e) {
            return false; // there is no such node
        }
    }

    /** Asks {@code id}, which also knows the groups of a directory service. */
    private static boolean isIn(String group, String user) {
        var id = new ProcessBuilder("id", "-G", user).redirectError(ProcessBuilder.Redirect.DISCARD);
        return List.of(ProgramOutput.of(id).split("\\s+")).contains(group);
    }
}
