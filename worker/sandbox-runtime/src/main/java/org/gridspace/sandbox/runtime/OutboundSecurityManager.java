package org.gridspace.sandbox.runtime;

import java.io.File;
import java.io.FilePermission;
import java.net.SocketPermission;
import java.security.AccessControlException;
import java.security.Permission;
import java.security.Permissions;
import java.util.concurrent.Semaphore;

/**
 * A security manager that checks only actions with effects outside the process: modifying files, starting programs and
 * using the network beyond the process's own ports. It is used when the job may do anything inside the process but the operating system does not confine it, or not to the granted hosts. Code that
 * circumvents Java's checks can bypass it, so it protects only against mistakes in the user's own tasks. Thread-safe.
 */
final class OutboundSecurityManager extends SecurityManager {
    private final ThreadGroup job;
    private final Permissions granted;
    private final boolean checksFiles;

    /** Counts the connections to the process's own ports, because a client may close its socket before the server accepts. */
    private final Semaphore unaccepted = new Semaphore(0);

    /** On Windows, the JDK's selectors connect to themselves, and {@link OwnSockets} finds no socket. */
    private final boolean exemptsJdkSockets = File.separatorChar == '\\';

    /**
     * @param job the group for threads that are created without one
     * @param granted applies to all threads, although the JDK gives those of fork/join pools no permissions
     * @param checksFiles false if the operating system confines the use of files and programs
     */
    OutboundSecurityManager(ThreadGroup job, Permissions granted, boolean checksFiles) {
        this.checksFiles = checksFiles;
        this.job = job;
        this.granted = granted;
    }

    @Override
    public void checkPermission(Permission permission) {
        if (permission instanceof SocketPermission && !exemptsJdkSockets) {
            // The JDK's HTTP client connects with its own privileges, so the callers must not count.
            if (!granted.implies(permission)) {
                throw new AccessControlException("access denied " + permission, permission);
            }
        } else if (hasExternalEffect(permission) && !granted.implies(absolute(permission))) {
            super.checkPermission(permission);
        }
    }

    @Override
    public void checkPermission(Permission permission, Object context) {
        checkPermission(permission);
    }

    private boolean hasExternalEffect(Permission permission) {
        return permission instanceof FilePermission
                ? checksFiles
                        && !permission.getActions().equals("read")
                        && !permission.getActions().equals("readlink")
                : permission instanceof SocketPermission || permission.getName().equals("setSecurityManager");
    }

    private static Permission absolute(Permission permission) {
        return permission instanceof FilePermission && !permission.getActions().equals("execute")
                ? new FilePermission(new File(permission.getName()).getAbsolutePath(), permission.getActions())
                : permission;
    }

    /** Nobody else can connect, because of {@link #checkAccept}. */
    @Override
    public void checkListen(int port) {}

    @Override
    public void checkAccept(String host, int port) {
        boolean isExpected = OwnSockets.isLocal(host) && unaccepted.tryAcquire();
        if (!isExpected && !OwnSockets.has(host, port)) {
            super.checkAccept(host, port);
        }
    }

    /** The port is -1 for the lookup of a name. */
    @Override
    public void checkConnect(String host, int port) {
        if (port == -1 ? !OwnSockets.isLocal(host) : !OwnSockets.has(host, port)) {
            super.checkConnect(host, port);
        } else if (port != -1) {
            unaccepted.release();
        }
    }

    @Override
    public void checkConnect(String host, int port, Object context) {
        checkConnect(host, port);
    }

    @Override
    public ThreadGroup getThreadGroup() {
        return job;
    }
}
