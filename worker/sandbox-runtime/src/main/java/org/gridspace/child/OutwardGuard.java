package org.gridspace.child;

import java.io.FilePermission;
import java.net.SocketPermission;
import java.security.Permission;

/**
 * The security manager of a child that may do everything inside, but that the operating system doesn't wall in: it asks the job's rights before
 * a file is changed, a program started or a connection made. Whoever goes behind Java's back gets past it: it's for one's own tasks,
 * against their mistakes. Thread-safe.
 */
final class OutwardGuard extends SecurityManager {
    private final ThreadGroup job;

    /** @param job the group for threads that are made without one */
    OutwardGuard(ThreadGroup job) {
        this.job = job;
    }

    @Override
    public void checkPermission(Permission permission) {
        if (leadsOut(permission)) {
            super.checkPermission(permission);
        }
    }

    @Override
    public void checkPermission(Permission permission, Object context) {
        if (leadsOut(permission)) {
            super.checkPermission(permission, context);
        }
    }

    private static boolean leadsOut(Permission permission) {
        return permission instanceof FilePermission
                ? !permission.getActions().equals("read")
                : permission instanceof SocketPermission || permission.getName().equals("setSecurityManager");
    }

    @Override
    public ThreadGroup getThreadGroup() {
        return job;
    }
}
