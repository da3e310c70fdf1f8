package org.gridspace.common;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the host name of this machine without resolving it. Stateless. */
public final class MachineName {
    private MachineName() {}

    /** Returns the host name, or an empty string if it is unknown. */
    public static String read() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) { // not Linux
            return fromEnvironment();
        }
    }

    /** Returns a value that only processes with the same loopback interface and host name share, even after a renaming. It is empty except on Linux. */
    public static String instanceId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip()
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/net"))
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/uts"));
        } catch (IOException e) {
            return "";
        }
    }

    private static String fromEnvironment() {
        return Objects.requireNonNullElse(System.getenv("COMPUTERNAME"), ""); // Windows
    }
}
