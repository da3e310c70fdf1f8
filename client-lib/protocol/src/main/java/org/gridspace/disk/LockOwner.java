package org.gridspace.disk;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process that a lock file names for as long as a renewed lock has not been released. Immutable.
 *
 * @param namespace identifies the processes among which the ID is valid
 * @param token distinguishes acquisitions by the same process
 */
record LockOwner(long pid, String namespace, String token) {
    private static final String UNKNOWN = "unknown";
    private static final Path PROC = Path.of("/proc");

    /** The previous release pads the ID. The last character, which is optional, is the owner's answer to another process. */
    private static final Pattern FORMAT = Pattern.compile("(\\d{1,18}) *\n(.+)\n(\\p{XDigit}+)\n[a-z]?");

    /** The state of an owner's process, as far as the operating system reveals it. */
    enum State {
        PRESENT,
        GONE,
        HIDDEN
    }

    static LockOwner thisProcess() {
        return new LockOwner(
                ProcessHandle.current().pid(),
                ownNamespace(),
                Long.toHexString(ThreadLocalRandom.current().nextLong()));
    }

    /** Returns the owner that the text of a lock file names. A file with only a process ID has none. */
    static Optional<LockOwner> parse(String text) {
        Matcher found = FORMAT.matcher(text);
        return found.matches()
                ? Optional.of(new LockOwner(Long.parseLong(found.group(1)), found.group(2), found.group(3)))
                : Optional.empty();
    }

    /** Returns the text of the lock file. */
    String text() {
        return pid + "\n" + namespace + "\n" + token + "\n";
    }

    /** Returns the length to which the file is cut when the lock ends. */
    int pidLength() {
        return Long.toString(pid).length();
    }

    /**
     * Returns whether the owner still has the file open, which is never true of a copy of the file. The caller has locked the
     * file, so no other part of its own process can be the owner.
     */
    State stateFor(Path file) {
        if (namespace.equals(UNKNOWN) || !namespace.equals(ownNamespace())) {
            return State.HIDDEN;
        } else if (pid == ProcessHandle.current().pid() || ProcessHandle.of(pid).isEmpty()) {
            return State.GONE;
        }
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(PROC.resolve(pid + "/fd"))) {
            // After a reboot, the ID can be that of a thread of this process, which has the caller's descriptors.
            if (Files.exists(PROC.resolve("self/task/" + pid))) {
                return State.GONE;
            }
            for (Path descriptor : descriptors) {
                if (Files.exists(descriptor) && Files.isSameFile(descriptor, file)) {
                    return State.PRESENT;
                }
                Files.readSymbolicLink(descriptor); // fails if the descriptors can be listed but not followed
            }
            return State.GONE;
        } catch (IOException | DirectoryIteratorException e) {
            return State.HIDDEN;
        }
    }

    private static String ownNamespace() {
        if (!Os.name().equals("Linux")) {
            return Os.name();
        }
        try {
            Path self = PROC.resolve("self");
            String shownPid = Files.readSymbolicLink(self).toString(); // differs if /proc is another namespace's
            return shownPid.equals(Long.toString(ProcessHandle.current().pid()))
                    ? Files.readSymbolicLink(self.resolve("ns/pid")).toString()
                    : UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
