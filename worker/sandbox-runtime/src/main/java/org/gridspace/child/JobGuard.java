package org.gridspace.child;

import java.security.AccessController;
import java.security.Permission;
import java.security.PrivilegedAction;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The security manager of a child. Beyond the JDK's own it guards the child's threads, counts the job's threads and
 * files, and hides the runtime's packages. Thread-safe.
 *
 * <p>The JDK's lets code touch any thread that isn't the system's; here a job touches threads of its own group only.
 * "modifyThreadGroup" stands for the right to touch others: no policy can grant it, and the JDK's innocuous pool
 * threads have it when they are made.
 */
final class JobGuard extends SecurityManager {
    private static final Permission OTHER_THREADS = new RuntimePermission("modifyThreadGroup");

    /** This class, Thread's own check, and what was called. */
    private static final int SUSPENDING_WITHIN = 4;

    private final ThreadGroup job;
    private final int threads;
    private final ThreadCount made;
    private final FileCount files;
    private final Properties properties = System.getProperties(); // the guard isn't raised yet

    /**
     * @param threads how many threads the job may have
     * @param files how many files it may make
     */
    JobGuard(ThreadGroup job, int threads, int files) {
        this.job = job;
        this.threads = threads;
        this.made = new ThreadCount(threads + 1); // the task thread is one of them
        this.files = new FileCount(files, threads);
    }

    @Override
    public void checkAccess(Thread thread) {
        super.checkAccess(thread);
        ThreadGroup group = thread.getThreadGroup();
        if (group != null && !isJobs(group)) {
            checkPermission(OTHER_THREADS);
        } else if (thread.isAlive() || !made.add(thread)) { // up to Java 18 a thread's constructor comes here, too
            refuseSuspending();
        }
    }

    /** Who is suspended keeps the monitors that he has, perhaps those of the runtime's pipe, and so the child from ending. */
    private static void refuseSuspending() {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        for (int i = 0; i < Math.min(stack.length, SUSPENDING_WITHIN); i++) {
            if (stack[i].getMethodName().equals("suspend")
                    && stack[i].getClassName().equals("java.lang.Thread")) {
                throw new SecurityException("no thread can be suspended here");
            }
        }
    }

    @Override
    public void checkAccess(ThreadGroup group) {
        super.checkAccess(group);
        if (!isJobs(group)) {
            checkPermission(OTHER_THREADS);
        } else if (job.activeCount() > threads) { // the task thread is one of them, and not counted
            throw new LimitReached(
                    "threads",
                    "the policy allows a job ".concat(Integer.toString(threads)).concat(" threads"));
        }
    }

    /** No policy can allow it. */
    @Override
    public void checkExec(String program) {
        try {
            super.checkExec(program);
        } catch (SecurityException e) {
            throw new LimitReached("processes", "the policy allows a job 0 processes: it can't start ".concat(program));
        }
    }

    @Override
    public void checkWrite(String file) {
        super.checkWrite(file);
        AccessController.doPrivileged(new PrivilegedAction<@Nullable Void>() {
            @Override
            public @Nullable Void run() {
                files.note(file);
                return null;
            }
        });
    }

    /** Libraries ask for many properties that nobody has set, and go on without: who asks for one of these is told so, and learns nothing. */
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

    /** Despite its name, {@code parentOf} is true of the group itself and of all beneath it. */
    private boolean isJobs(ThreadGroup group) {
        return job.parentOf(group);
    }

    @Override
    public void checkPackageAccess(String name) {
        super.checkPackageAccess(name);
        for (String hidden : RuntimePolicy.HIDDEN) {
            if (name.startsWith(hidden) && (name.length() == hidden.length() || name.charAt(hidden.length()) == '.')) {
                checkPermission(new RuntimePermission("accessClassInPackage.".concat(name)));
            }
        }
    }
}
