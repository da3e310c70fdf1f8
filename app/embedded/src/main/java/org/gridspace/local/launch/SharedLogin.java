package org.gridspace.local.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * Lets the workers behind one login machine share ssh connections, so that the user is rarely asked for a password or a second factor. A
 * connection ends with this process. One that the user has opened already is used instead. Thread-safe.
 */
final class SharedLogin implements AutoCloseable {
    /** By default, sshd allows ten sessions. One keeps the connection open, and one asks why an allocation waits. */
    static final int WORKERS_PER_CONNECTION = 8;

    private final String host;
    private final Logins logins;
    private final Map<Integer, Connection> connections = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    SharedLogin(String host, Logins logins) {
        this.host = host;
        this.logins = logins;
    }

    /**
     * Returns the route to a shell on the login machine, and logs in first if necessary.
     *
     * @param seat a small number that no other running worker has
     */
    Route routeFor(int seat) throws IOException, InterruptedException {
        return connections
                .computeIfAbsent(seat / WORKERS_PER_CONNECTION, number -> new Connection())
                .route();
    }

    /** Each connection has its own lock, so an unanswered question holds up only the workers that need this connection. */
    private final class Connection {
        private volatile @Nullable Shell master;
        private volatile @Nullable Path folder;
        private volatile @Nullable IOException failure;

        Route route() throws IOException, InterruptedException {
            IOException earlier = failure;
            synchronized (this) {
                IOException latest = failure;
                if (latest != null && !latest.equals(earlier)) { // the login for which this caller has waited
                    throw latest;
                }
                try {
                    return open();
                } catch (IOException e) {
                    failure = e;
                    throw e;
                }
            }
        }

        private Route open() throws IOException, InterruptedException {
            Route route = Route.ssh(host);
            Shell open = master;
            boolean isOpen = open != null && open.handle().isAlive();
            if (Os.isWindows()) { // ssh cannot share a connection there
                return route;
            } else if (!isOpen && isSharedByUser()) {
                return route.withoutLogin();
            }
            Path parent = folder;
            if (parent == null) {
                parent = Files.createTempDirectory(Path.of("/tmp"), "gridspace-ssh-"); // a socket's path must be short
                folder = parent;
            }
            Path socket = parent.resolve("socket");
            if (!isOpen) {
                Files.deleteIfExists(socket);
                try {
                    logins.open(
                            route.with("-S", socket.toString(), "-oControlMaster=yes"),
                            line -> false,
                            shell -> master = shell);
                } finally {
                    if (isClosed) {
                        close();
                    }
                }
            }
            return route.with("-S", socket.toString()).withoutLogin();
        }

        void close() {
            Shell open = master;
            Path parent = folder;
            if (open != null) {
                open.kill();
            }
            if (parent != null) {
                TreeDeleter.tryDelete(parent);
            }
        }
    }

    private boolean isSharedByUser() throws IOException, InterruptedException {
        return new ProcessBuilder("ssh", "-O", "check", host)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    @Override
    public void close() {
        isClosed = true;
        connections.values().forEach(Connection::close);
    }
}
