package org.gridspace.cli.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates {@link Machines} on which the Debian package can be installed, because each has its own copy of the system's
 * folders, and runs scripts on them as root. Requires root. Confined to one thread.
 */
public final class DebianMachines implements AutoCloseable {
    private static final String OWN_FILES = """
            mount -t tmpfs none "$0"
            # Whiteouts hide the host's Gridspace folders. Deleting them would fail while other tests write to them.
            for parent in var/lib var/cache; do
              mkdir -p -m 755 "$0/var" "$0/$parent"
              mknod "$0/$parent/gridspace" c 0 0
            done
            for place in etc usr var; do
              mkdir -p "$0/$place" "$0/$place.work"
              mount -t overlay none -o "lowerdir=/$place,upperdir=$0/$place,workdir=$0/$place.work" "/$place"
            done
            mount -t tmpfs none /run
            mkdir -p ~root/.gridspace
            mount -t tmpfs -o mode=700 none ~root/.gridspace
            """;

    private final Machines machines = new Machines();
    private final List<Launched> all = new ArrayList<>();

    /**
     * Adds a machine, and returns the command prefix that runs a command on it.
     *
     * @param files a new folder for the machine's files
     * @param setup a script that runs once the machine has its own folders
     */
    public List<String> add(Path files, String setup) throws IOException {
        return machines.add(OWN_FILES + setup, Files.createDirectory(files).toString());
    }

    /** Adds a machine that shares the host's files, such as a router. */
    public List<String> addNetworkOnly() throws IOException {
        return machines.add();
    }

    public Launched start(List<String> machine, String script) {
        Launched launched = Launched.shell(
                machine,
                "unset GRIDSPACE_KEYS; export JAVA_HOME=" + System.getProperty("java.home")
                        + " JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1; " + script);
        all.add(launched);
        return launched;
    }

    /** Waits for a script that must succeed, and returns its standard output. */
    public String outcome(Launched launched) throws InterruptedException {
        assertThat(launched.awaitExit(Launched.LONGEST))
                .as("%s %s", launched.out(), launched.err())
                .isZero();
        return String.join("\n", launched.out());
    }

    public String run(List<String> machine, String script) throws InterruptedException {
        return outcome(start(machine, script));
    }

    @Override
    public void close() {
        all.forEach(Launched::close);
        machines.close();
    }
}
