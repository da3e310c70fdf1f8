package org.gridspace.sandbox.runtime;

import java.security.Permission;
import java.util.Properties;
import org.gridspace.child.LimitReached;

/**
 * The security manager of a sandbox process. In addition to the standard checks, it protects the runtime's threads,
 * limits the job's threads and files, and hides the runtime's packages. Thread-safe.
 *
 * <p>The standard security manager lets code modify any thread outside the system thread group; this one restricts a
 * job to its own group. Access to other threads requires the "modifyThreadGroup" permission. No policy can grant this
 * permission. The JDK's own unprivileged ("innocuous") pool threads have it when they are created.
 */
final class JobSecurityManager extends SecurityManager {
    private static final Permission OTHER_THREADS = new RuntimePermission("modifyThreadGroup");

    /**
     * Number of stack frames to search for {@code Thread.suspend}: this class, the access check in {@code Thread}, and
     * its caller.
     */
    private static final int SUSPEND_STACK_DEPTH = 4;

    private final ThreadGroup job;
    private final int threads;
    private final ThreadLimiter threadLimiter;
    private final FileLimiter files;
    private final Properties properties = System.getProperties(); // Read before this security manager is installed.

    /**
     * @param threads the maximum number of threads of the job
     * @param files the maximum number of files that the job may create
     */
    JobSecurityManager(ThreadGroup job, int threads, int files) {
        this.job = job;
        this.threads = threads;
        this.threadLimiter = new ThreadLimiter(threads + 1); // One extra for the task thread.
        this.files = new FileLimiter(files, threads);
    }

    @Override
    public void checkAccess(Thread thread) {
        super.checkAccess(thread);
        ThreadGroup group = thread.getThreadGroup();
        if (group != null && !belongsToJob(group)) {
            checkPermission(OTHER_THREADS);
        } else if (thread.isAlive()
                || !threadLimiter.add(thread)) { // Up to Java 18, the Thread constructor also calls this method.
            refuseSuspending();
        }
    }

    /**
     * Rejects {@code Thread.suspend}. A suspended thread keeps its monitors, which may include those of the runtime's
     * pipe, and could prevent the process from exiting.
     */
    private static void refuseSuspending() {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        for (int i = 0; i < Math.min(stack.length, SUSPEND_STACK_DEPTH); i++) {
            if (stack[i].getMethodName().equals("suspend")
                    && stack[i].getClassName().equals("java.lang.Thread")) {
                throw new SecurityException(
                        "threads cannot be suspended in the sandbox; use a lock or LockSupport.park instead");
            }
        }
    }

    @Override
    public void checkAccess(ThreadGroup group) {
        super.checkAccess(group);
        if (!belongsToJob(group)) {
            checkPermission(OTHER_THREADS);
        } else if (job.activeCount()
                > threads) { // The task thread is in the group but does not count toward the limit.
            throw new LimitReached("threads", "the policy limits a job to " + threads + " threads");
        }
    }

    /** Reports an attempt to start a process as a reached limit. No policy can allow it. */
    @Override
    public void checkExec(String program) {
        try {
            super.checkExec(program);
        } catch (SecurityException e) {
            throw new LimitReached(
                    "processes", "the policy does not allow a job to start processes; cannot start " + program);
        }
    }

    @Override
    public void checkWrite(String file) {
        super.checkWrite(file);
        Privileged.run(() -> files.checkWrite(file));
    }

    /**
     * Allows reading properties that are not set. Libraries look up many optional properties, and returning null
     * reveals nothing.
     */
    @Override
    public void checkPropertyAccess(String key) {
        if (properties.containsKey(key)) {
            super.checkPropertyAccess(key);
        }
    }

    @Override
    public ThreadGroup getThreadGroup() {
        return job;
    }

    /**
     * Returns whether a group is the job's group or one of its descendants. Despite its name, {@code parentOf} is also
     * true for the group itself.
     */
    private boolean belongsToJob(ThreadGroup group) {
        return job.parentOf(group);
    }

    @Override
    public void checkPackageAccess(String name) {
        super.checkPackageAccess(name);
        for (String hidden : RuntimePolicy.HIDDEN) {
            if (name.startsWith(hidden) && (name.length() == hidden.length() || name.charAt(hidden.length()) == '.')) {
                checkPermission(new RuntimePermission("accessClassInPackage." + name));
            }
        }
    }
}
