package org.gridspace.local.launch;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.disk.Os;
import org.gridspace.worker.sandbox.DirectoryTreeDeleter;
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

    SharedLogin(String host) {
        this.host = host;
    }

    /**
     * Returns the command for a shell on the login machine, and logs in first if necessary.
     *
     * @param seat a small number that no other running worker has
     */
    synchronized List<String> shellFor(int seat) throws IOException, InterruptedException {
        int number = seat / WORKERS_PER_CONNECTION;
        Shell open = connections.get(number);
        boolean isOpen = open != null && open.handle().isAlive();
        if (!isOpen && (Os.isWindows() || isSharedByUser())) { // ssh cannot share a connection on Windows
            return List.of("ssh", "-T", host, "sh");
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
                    List.of("ssh", "-T", "-M", "-S", socket.toString(), "-o", "ControlPersist=no", host, "sh"),
                    line -> false);
            connections.put(number, shell);
            if (isClosed) {
                close();
            }
            shell.run("say OPEN");
            shell.answer();
        }
        return List.of("ssh", "-T", "-S", socket.toString(), "-o", "ControlMaster=no", host, "sh");
    }

    private boolean isSharedByUser() throws IOException, InterruptedException {
        return new ProcessBuilder("ssh", "-O", "check", host)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Drops the connection of a worker that has fallen silent, so that its replacement does not use it. */
    void drop(int seat) {
        Shell open = connections.get(seat / WORKERS_PER_CONNECTION);
        if (open != null) {
            open.kill();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        connections.values().forEach(Shell::kill);
        Path folder = sockets;
        try {
            if (folder != null) {
                DirectoryTreeDeleter.delete(folder);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot delete " + folder, e);
        }
    }
}
