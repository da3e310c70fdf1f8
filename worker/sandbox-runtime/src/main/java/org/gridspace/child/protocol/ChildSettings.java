package org.gridspace.child.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * What a blank child is told first. Immutable.
 *
 * @param resultBytes the longest serialized result
 * @param outputBytes how much a task may print
 * @param threads how many threads a job may have
 * @param files how many files a job may have made
 * @param guard what the child raises against its job
 * @param permissions what a job's classes are granted
 */
public record ChildSettings(
        int resultBytes, long outputBytes, int threads, int files, Guard guard, List<Permit> permissions) {
    /** The longest jar, in bytes. */
    public static final int MAX_JAR = 32 << 20;
    /** The longest serialized task, in bytes. */
    public static final int MAX_TASK = 16 << 20;
    /** From so many bytes on a result comes in parts of that length. */
    public static final int PART = 1 << 20;
    /** The most of what a task prints that comes at a time, in bytes. */
    public static final int PRINTED = 8_192;
    /** The longest message of a throwable, in characters. */
    public static final int MAX_MESSAGE = 4_096;
    /** The longest stack trace, in characters. */
    public static final int MAX_TRACE = 32_768;
    /** The longest serialized throwable, in bytes. */
    public static final int MAX_THROWABLE = 65_536;
    /** Room that a frame may need besides a result. */
    public static final int SLACK = 4 * (MAX_MESSAGE + MAX_TRACE) + MAX_THROWABLE;
    /** The line on standard error that ends what the runtime itself prints at its start. */
    public static final String OUTPUT_BEGINS = "\u0001gridspace";

    /** What an examination says of a child in the machine's network; only a policy that grants hosts expects it. */
    public static final String NETWORK_REACHED = "the machine's network can be reached";

    /** What it says of sockets; a policy that allows everything inside expects it. */
    public static final List<String> SOCKETS = List.of("a port can be listened on", "a socket can be opened");

    /** What it says of places for temporary files; such a policy gives a child its own. */
    public static final List<String> TEMPORARY = List.of("/tmp can be written", "/var/tmp can be written");

    /** The system property that names the directory where tasks run. */
    public static final String DIRECTORY = "gridspace.directory";

    private static final int MAX_PERMISSIONS = 100_000;

    /** A security manager, or none. */
    public enum Guard {
        /** None: the permissions bind nobody. */
        NONE,
        /** One that holds a job to its permissions in what leads out of the process, and lets it do everything inside. */
        OUTWARD,
        /** One that holds a job to its permissions in everything. */
        ALL
    }

    /**
     * One permission.
     *
     * @param className a permission class of {@code java.base}
     * @param target its target, or ""
     * @param actions its actions, or ""
     */
    public record Permit(String className, String target, String actions) {}

    /** Copies the list. */
    public ChildSettings {
        permissions = List.copyOf(permissions);
    }

    /** Whether a permission names that directory or something in it. */
    public boolean grantsBelow(String directory) {
        for (Permit permit : permissions) {
            if (permit.target().startsWith(directory)) {
                return true;
            }
        }
        return false;
    }

    /** For a child with a security manager that holds everything. */
    public ChildSettings(int resultBytes, long outputBytes, int threads, int files, List<Permit> permissions) {
        this(resultBytes, outputBytes, threads, files, Guard.ALL, permissions);
    }

    /** The same for a child with that guard. */
    public ChildSettings guarded(Guard other) {
        return new ChildSettings(resultBytes, outputBytes, threads, files, other, permissions);
    }

    /** The same with more permissions. */
    public ChildSettings with(List<Permit> more) {
        List<Permit> all = new ArrayList<>(permissions);
        all.addAll(more);
        return new ChildSettings(resultBytes, outputBytes, threads, files, guard, all);
    }

    /** Puts this into a frame. */
    public FrameOutput write(FrameOutput out) {
        out.begin(FrameType.CONFIGURE)
                .number(resultBytes)
                .bigNumber(outputBytes)
                .number(threads)
                .number(files)
                .number(guard.ordinal())
                .number(permissions.size());
        for (Permit permit : permissions) {
            out.text(permit.className()).text(permit.target()).text(permit.actions());
        }
        return out;
    }

    /** Reads this from a frame. */
    public static ChildSettings read(Frame frame) throws BadFrame {
        int resultBytes = frame.number();
        long outputBytes = frame.bigNumber();
        int threads = frame.number();
        int files = frame.number();
        int guard = frame.number();
        int count = frame.number();
        if (guard < 0 || guard >= Guard.values().length) {
            throw new BadFrame("settings with an unknown guard");
        }
        if (count < 0 || count > MAX_PERMISSIONS) {
            throw new BadFrame("settings with " + count + " permissions");
        }
        List<Permit> permissions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            permissions.add(new Permit(frame.text(), frame.text(), frame.text()));
        }
        frame.end();
        return new ChildSettings(resultBytes, outputBytes, threads, files, Guard.values()[guard], permissions);
    }
}
