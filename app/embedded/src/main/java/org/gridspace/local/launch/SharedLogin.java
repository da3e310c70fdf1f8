package org.gridspace.local.launch;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.jspecify.annotations.Nullable;

/**
 * Lets the workers behind one login machine share ssh connections, so that the user is rarely asked for a password or a second factor. A
 * connection ends with this process. One that the user has opened already is used instead. Thread-safe.
 */
final class SharedLogin implements AutoCloseable {
    private static final Logger LOG = System.getLogger(SharedLogin.class.getName());

    /** By default, sshd allows ten sessions. One keeps the connection open, and one asks why an allocation waits. */
    private static final int WORKERS_PER_CONNECTION = 8;

    private final String host;
    private final Map<Integer, Shell> connections = new ConcurrentHashMap<>();
    private volatile @Nullable Path sockets;
    private volatile boolean isClosed;
    private volatile @Nullable IOException failure;

    SharedLogin(String host) {
        this.host = host;
    }

    /**
     * Returns the command for a shell on the login machine, and logs in first if necessary.
     *
     * @param seat a small number that no other running worker has
     */
    List<String> shellFor(int seat) throws IOException, InterruptedException {
        IOException earlier = failure;
        synchronized (this) {
            IOException latest = failure;
            if (latest != null && !latest.equals(earlier)) { // the login for which this caller has waited
                throw latest;
            }
            try {
                return open(seat);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }

    /**
     * Returns the command for a shell on a host. Like scp, it uses a shared connection but never provides one, which would end with its
     * worker. It notices a dead link by itself. The first value of an option counts.
     */
    static List<String> ssh(String host, String... options) {
        return Stream.of(
                        List.of("ssh", "-T"),
                        List.of(options),
                        List.of("-o", "ControlMaster=no", "-o", "ServerAliveInterval=20", host, "sh"))
                .flatMap(List::stream)
                .toList();
    }

    private List<String> open(int seat) throws IOException, InterruptedException {
        int number = seat / WORKERS_PER_CONNECTION;
        Shell open = connections.get(number);
        boolean isOpen = open != null && open.handle().isAlive();
        if (!isOpen && (Os.isWindows() || isSharedByUser())) { // ssh cannot share a connection on Windows
            return ssh(host);
        }
        Path folder = sockets;
        if (folder == null) {
            folder = Files.createTempDirectory(Path.of("/tmp"), "gridspace-ssh-"); // the path of a socket must be short
            sockets = folder;
        }
        Path socket = folder.resolve(Integer.toString(number));
        if (!isOpen) {
            Files.deleteIfExists(socket);
            var shell = new Shell(
                    ssh(host, "-S", socket.toString(), "-o", "ControlMaster=yes", "-o", "ControlPersist=no"),
                    line -> false);
            connections.put(number, shell);
            if (isClosed) {
                close();
            }
            shell.run("say OPEN");
            shell.answer();
        }
        return ssh(host, "-S", socket.toString());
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
        connections.values().forEach(Shell::kill);
        Path folder = sockets;
        try {
            if (folder != null) {
                TreeDeleter.delete(folder);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot delete " + folder, e);
        }
    }
}
