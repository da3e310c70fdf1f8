package org.gridspace.sandbox.runtime.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * The limits and permissions that a worker sends to a new sandbox process in the first frame. Immutable.
 *
 * @param resultBytes the maximum size of a serialized result
 * @param outputBytes the maximum number of bytes that a task may print
 * @param permissions the permissions that the policy grants, which explain why an access has failed
 */
public record SandboxProcessSettings(int resultBytes, long outputBytes, List<PermissionSpec> permissions) {

    /** Maximum size of a job's jar, in bytes. */
    public static final int MAX_JAR = 32 << 20;
    /** Maximum size of a serialized task, in bytes. */
    public static final int MAX_TASK = 16 << 20;
    /**
     * The size from which a result is large. The sandbox process sends a large result in parts of this size, which neither process
     * has to copy, and the worker may write it to a file instead of sending it through the space.
     */
    public static final int LARGE_RESULT_BYTES = 128 << 10;
    /** The largest part of a result or file that a worker accepts, in bytes. */
    public static final int RESULT_PART_BYTES = 1 << 20;
    /** Maximum number of bytes of task output in one frame. */
    public static final int MAX_OUTPUT_FRAME_BYTES = 8_192;
    /** Maximum length of an exception message, in characters. */
    public static final int MAX_MESSAGE = 4_096;
    /** Maximum length of a stack trace, in characters. */
    public static final int MAX_TRACE = 32_768;
    /** Maximum size of a serialized throwable without the content of its files, in bytes. */
    public static final int MAX_THROWABLE = 65_536;
    /** Maximum size of a serialized throwable, which must fit into an entry, in bytes. */
    public static final int MAX_THROWABLE_WITH_FILES = 7 << 20;
    /** The number of bytes that a frame may need in addition to a result. */
    public static final int FRAME_OVERHEAD_BYTES = 4 * (MAX_MESSAGE + MAX_TRACE) + MAX_THROWABLE;
    /** The line on standard error that marks the end of the runtime's own startup output. */
    public static final String OUTPUT_BEGINS = "\u0001gridspace";

    /**
     * The isolation probe's finding for a process on the machine's network. Expected only if the policy grants access
     * to hosts.
     */
    public static final String NETWORK_REACHED = "the machine's network can be reached";

    /** The isolation probe's findings about sockets. Expected if the policy allows everything inside the sandbox. */
    public static final List<String> SOCKETS = List.of("a port can be listened on", "a socket can be opened");

    /**
     * The isolation probe's findings about temporary directories. Expected if the policy allows everything inside the
     * sandbox, because the process then has private ones.
     */
    public static final List<String> TEMPORARY = List.of("/tmp can be written", "/var/tmp can be written");

    /** The system property that names the working directory of tasks. */
    public static final String DIRECTORY = "gridspace.directory";

    /** The system property that is set if the pipes of the protocol have the following file descriptors. */
    public static final String MOVED_PIPES = "gridspace.sandbox.moved-pipes";

    /** See {@link #MOVED_PIPES}. */
    public static final int INPUT_PIPE = 4;

    /** See {@link #MOVED_PIPES}. */
    public static final int OUTPUT_PIPE = 5;

    /** The descriptor of the first inherited file for large results. */
    public static final int FIRST_BUFFER = 6;

    /** The number of those files. A POSIX shell can open no descriptor above 9. */
    public static final int BUFFERS = 4;

    /** The worker's answer instead of the number of such a file, if a result must take the pipe. */
    public static final int NO_BUFFER = -1;

    /** The system property that is set if the process must write a flight recording before it exits. */
    public static final String RECORDED = "gridspace.sandbox.recorded";

    /** The character on standard error with which a process that may start programs ends a task's output. */
    public static final char OUTPUT_ENDS = 2;

    /** The system property with the folder on disk in which tasks get their temporary folders, if there is one. */
    public static final String DISK = "gridspace.sandbox.disk";

    /** The system property that is true if the policy grants little or no temporary space. */
    public static final String LITTLE_SPACE = "gridspace.sandbox.little-space";

    /** The system property that is set if tasks may start programs inside the sandbox. */
    public static final String PROGRAMS = "gridspace.sandbox.programs";

    /** The isolation probe's findings that are expected if tasks may start programs. */
    public static final List<String> OF_PROGRAMS =
            List.of("/proc/self/status can be read", "/proc/1/cmdline can be read", "/dev/shm can be written");

    /** The system property with the granted addresses and ports, if the process must check its connections. */
    public static final String HOSTS = "gridspace.sandbox.hosts";

    /** The system property that is set if the process runs under bubblewrap. */
    public static final String ISOLATED = "gridspace.sandbox.isolated";

    /** The system property that is set if tasks run as plain processes of their user. */
    public static final String UNCONFINED = "gridspace.sandbox.unconfined";

    /** The system property with the stack size of the task thread in bytes, if it differs from that of other threads. */
    public static final String TASK_STACK = "gridspace.sandbox.task-stack";

    /** The system property that describes the JVM options of the program which the process runs without. */
    public static final String MISSING_OPTIONS = "gridspace.sandbox.missing-options";

    /** The system property that is set if the process keeps its own status of assertions instead of the program's. */
    public static final String OWN_ASSERTIONS = "gridspace.sandbox.own-assertions";

    private static final int MAX_PERMISSIONS = 100_000;

    /**
     * A serializable description of one permission.
     *
     * @param className the name of a permission class in {@code java.base}
     * @param target the permission's target, or ""
     * @param actions the permission's actions, or ""
     */
    public record PermissionSpec(String className, String target, String actions) {}

    /** Makes an immutable copy of the permissions. */
    public SandboxProcessSettings {
        permissions = List.copyOf(permissions);
    }

    /** Returns whether any permission targets the directory or something inside it. */
    public boolean grantsBelow(String directory) {
        for (PermissionSpec permit : permissions) {
            if (permit.target().startsWith(directory)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a copy of these settings with additional permissions. */
    public SandboxProcessSettings with(List<PermissionSpec> more) {
        List<PermissionSpec> all = new ArrayList<>(permissions);
        all.addAll(more);
        return new SandboxProcessSettings(resultBytes, outputBytes, all);
    }

    /** Writes these settings to a new frame, without sending it. */
    public FrameOutput write(FrameOutput out) {
        out.begin(FrameType.CONFIGURE)
                .number(resultBytes)
                .longNumber(outputBytes)
                .number(permissions.size());
        for (PermissionSpec permit : permissions) {
            out.text(permit.className()).text(permit.target()).text(permit.actions());
        }
        return out;
    }

    /** Reads settings from a frame. */
    public static SandboxProcessSettings read(Frame frame) throws BadFrameException {
        int resultBytes = frame.number();
        long outputBytes = frame.longNumber();

        int count = frame.number();
        if (count < 0 || count > MAX_PERMISSIONS) {
            throw new BadFrameException(
                    "the settings of the sandbox process have an invalid number of permissions: " + count);
        }
        List<PermissionSpec> permissions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            permissions.add(new PermissionSpec(frame.text(), frame.text(), frame.text()));
        }
        frame.end();
        return new SandboxProcessSettings(resultBytes, outputBytes, permissions);
    }
}
