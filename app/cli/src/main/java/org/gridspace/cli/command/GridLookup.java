package org.gridspace.cli.command;

import java.io.IOException;
import java.util.List;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceControl;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.jeri.SilenceLimit;
import org.jspecify.annotations.Nullable;

/** Finds the spaces and workers of one grid for a command. Confined to one thread. */
public interface GridLookup extends AutoCloseable {
    /** Returns the registered spaces. */
    List<FoundSpace> spaces() throws InterruptedException;

    /** Returns the registered workers. */
    List<FoundMember> workers() throws InterruptedException;

    /** Waits for the running space {@code name}, or for the only space if {@code name} is null. */
    FoundSpace awaitSpace(@Nullable String name) throws InterruptedException;

    /** Opens a session with the space {@code name}. */
    SpaceClient connect(String name) throws IOException, InterruptedException;

    /** Returns the administrative interface of the space {@code name}, whose calls fail after the given silence. */
    SpaceControl host(String name, SilenceLimit silence) throws InterruptedException;

    /** Returns the web console's view of the spaces, which is closed with this lookup. */
    SpaceDirectory consoleSpaces();

    @Override
    void close();
}
