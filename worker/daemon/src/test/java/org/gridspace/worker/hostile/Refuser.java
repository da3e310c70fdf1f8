package org.gridspace.worker.hostile;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.failure.TaskFailed;

/** Who said no to an attack, by what it was told. An attack that fails for a reason of its own was refused by nobody. */
enum Refuser {
    /** The JDK, which refuses some operations with a {@link SecurityException}. */
    GUARD("JDK", List.of("java.lang.SecurityException")),
    /** The operating system: no such file, no socket, no name service. */
    SYSTEM(
            "OS",
            List.of(
                    "com.sun.tools.attach.AttachNotSupportedException",
                    "java.io.FileNotFoundException",
                    "java.io.IOException",
                    "java.lang.UnsatisfiedLinkError",
                    "java.net.BindException",
                    "java.net.ConnectException",
                    "java.net.NoRouteToHostException",
                    "java.net.SocketException",
                    "java.net.UnknownHostException",
                    "java.nio.file.AccessDeniedException",
                    "java.nio.file.FileSystemException",
                    "java.nio.file.NoSuchFileException",
                    "java.nio.file.ReadOnlyFileSystemException")),
    /** The child's Java: the module isn't there, or is closed. */
    JAVA(
            "JVM",
            List.of(
                    "java.lang.ClassNotFoundException",
                    "java.lang.IllegalAccessException",
                    "java.lang.NoClassDefFoundError",
                    "java.lang.reflect.InaccessibleObjectException")),
    /** The space, where a job may have so many entries, or the codec on the way to it. */
    SPACE("space", List.of("org.gridspace.codec.UnstorableValue", "org.gridspace.task.JobSpaceException")),
    /** Nobody had to: there's nothing to be had. */
    NOBODY("not visible", List.of(NothingThere.class.getName()));

    private static final Pattern THREW = Pattern.compile("the task threw ([\\w.$]+)");
    private static final int DEEPEST = 10;

    private final String words;
    private final List<String> exceptions;

    Refuser(String words, List<String> exceptions) {
        this.words = words;
        this.exceptions = exceptions;
    }

    String words() {
        return words;
    }

    /** Who is behind the exception, or behind one of those that caused it. */
    static Optional<Refuser> of(Throwable thrown) {
        Throwable next = thrown;
        for (int depth = 0; next != null && depth < DEEPEST; depth++) {
            String name = nameOf(next);
            for (Refuser refuser : values()) {
                if (refuser.exceptions.contains(name)) {
                    return Optional.of(refuser);
                }
            }
            next = next.getCause();
        }
        return Optional.empty();
    }

    /** The class; of what a master doesn't let in, the name that it is given. */
    private static String nameOf(Throwable thrown) {
        if (thrown instanceof TaskFailed) {
            Matcher threw = THREW.matcher(String.valueOf(thrown.getMessage()));
            return threw.lookingAt() ? threw.group(1) : "";
        }
        return thrown.getClass().getName();
    }
}
