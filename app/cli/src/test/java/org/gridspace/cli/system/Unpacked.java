package org.gridspace.cli.system;

import java.io.IOException;
import java.nio.file.Path;
import org.gridspace.testkit.SourceCheckout;

/**
 * A directory laid out like an unpacked release archive: launcher, jars, policies and runtime image. The code must be
 * copied into it, because symbolic links do not work. All users can read the copy, even if the checkout is private.
 */
public final class Unpacked {
    private static final String COPY = """
            cp -a "$0/lib" "$0/policy" "$0/runtime-image" .
            mkdir bin
            cp -p "$1" bin/
            chmod -R go=rX .
            """;

    private final Path home;

    private Unpacked(Path home) {
        this.home = home;
    }

    public static Unpacked into(Path home) throws IOException, InterruptedException {
        Path launcher = SourceCheckout.file("gridspace");
        var copy = new ProcessBuilder("sh", "-ec", COPY, Launched.DIST.toString(), launcher.toString());
        if (copy.directory(home.toFile()).inheritIO().start().waitFor() != 0) {
            throw new IOException("cannot copy the distribution to " + home);
        }
        return new Unpacked(home);
    }

    /** Returns the shipped policy file with the given name. */
    public Path policy(String name) {
        return home.resolve("policy").resolve(name);
    }

    public Path launcher() {
        return home.resolve("bin/gridspace");
    }

    /** Starts a command through the launcher in the given working directory. */
    public Launched start(Path folder, String... args) {
        return Launched.byLauncher(launcher(), Path.of(System.getProperty("java.home")), folder, args);
    }
}
