package org.gridspace.cli.command.run;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.Optional;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.command.service.ConsoleCommand;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.local.console.ConsoleStay;
import org.gridspace.local.console.LocalConsole;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleLoginLink;
import org.gridspace.webui.http.ConsoleServer;
import org.jspecify.annotations.Nullable;

/**
 * The web console in which the user of {@code gridspace run} or {@code gridspace demo} watches a grid that has a
 * tracker. Thread-safe.
 *
 * @param served the console that runs in this process, or null if there is none
 */
record ProgramConsole(@Nullable ConsoleServer served) implements AutoCloseable {
    static final ProgramConsole NONE = new ProgramConsole(null);

    /**
     * If a console is requested, prints a login link for the grid's console, or else serves a console.
     *
     * @param command names the command in messages
     * @param space the space that the console must show
     * @param isSpaceHere whether the space ends with this process
     */
    static ProgramConsole ifRequested(
            String command, TrackerLookup grid, String space, boolean isSpaceHere, PrintWriter err)
            throws IOException, InterruptedException {
        int port = LocalConsole.requestedPort();
        if (port == ConsoleProvider.NO_PORT) {
            return NONE;
        }
        ConsoleLoginLink login = logIn(grid, space).orElse(null);
        if (login == null) {
            return serve(grid.network(), port, "");
        }
        ConsoleStay.announce(login.link());
        err.println("gridspace " + command + ": " + login.advice());
        if (isSpaceHere) {
            ConsoleStay.PROCESS.add(login.link().resolve("/"));
        }
        return NONE;
    }

    /** Returns a link from the first registered console that shows the space and admits this member. */
    private static Optional<ConsoleLoginLink> logIn(TrackerLookup grid, String space) throws InterruptedException {
        MemberCredentials keys = grid.network().identity().credentials();
        if (keys != null) {
            for (URI console : ConsoleCommand.registered(grid, space)) {
                try {
                    return Optional.of(ConsoleLoginLink.from(console, keys));
                } catch (IOException e) {
                    // The console may listen only on the loopback interface of another machine.
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Serves a console for this user alone, and prints its link.
     *
     * @param page the page that the link opens, such as {@code job}; empty for the first page
     */
    static ProgramConsole serve(GridNetwork network, int port, String page) throws IOException {
        ConsoleServer server = ConsoleServer.startPrivate(port, new GridSpaceDirectory(network));
        URI link = URI.create(server.unlockedUri() + (page.isEmpty() ? "" : "&" + page));
        ConsoleStay.announce(link);
        ConsoleStay.PROCESS.add(link);
        return new ProgramConsole(server);
    }

    @Override
    public void close() {
        if (served != null) {
            served.close();
        }
    }
}
