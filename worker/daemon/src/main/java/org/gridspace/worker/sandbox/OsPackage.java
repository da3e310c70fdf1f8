package org.gridspace.worker.sandbox;

import java.nio.file.Files;
import java.nio.file.Path;

/** An operating system package that the sandbox needs, with its name in each supported package manager. */
enum OsPackage {
    /** Provides namespace isolation. */
    BUBBLEWRAP("bubblewrap", "bubblewrap", "bubblewrap"),
    /** The programs {@code prlimit}, {@code setpriv} and {@code setsid}. */
    UTIL_LINUX("util-linux", "util-linux", "util-linux"),
    /** The program {@code stat}. */
    COREUTILS("coreutils", "coreutils", "coreutils");

    private final String debian;
    private final String fedora;
    private final String alpine;

    OsPackage(String debian, String fedora, String alpine) {
        this.debian = debian;
        this.fedora = fedora;
        this.alpine = alpine;
    }

    /** Returns the command that installs the package on this machine, such as {@code apt-get install bubblewrap}. */
    String command() {
        return Files.exists(Path.of("/sbin/apk"))
                ? "apk add " + alpine
                : Files.exists(Path.of("/usr/bin/dnf")) ? "dnf install " + fedora : "apt-get install " + debian;
    }
}
