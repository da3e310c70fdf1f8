package org.gridspace.cli.node;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.Os;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.ProcessCredentials;

/** Gives this machine a Gridspace directory of its own if it shares the user's home folder with another machine's node. Stateless. */
public final class SharedHome {
    private SharedHome() {}

    /** Creates that directory if it is needed. From then on, all processes of the user on this machine use it. */
    public static void separate(PrintWriter err) throws IOException {
        Path shared = UserFolder.gridspaceDirectory();
        if (!UserFolder.isExplicitlyConfigured()
                && !shared.equals(UserFolder.machineDirectory())
                && NodeCard.belongsToAnotherMachine(shared)) {
            Path own = Files.createDirectories(UserFolder.machineDirectory(), Os.mode(shared, "rwx------"));
            ProcessCredentials.reset();
            err.println("gridspace: " + shared
                    + " belongs to the node of another machine, so this machine keeps its credentials, settings and data in "
                    + own);
            err.flush();
        }
    }
}
