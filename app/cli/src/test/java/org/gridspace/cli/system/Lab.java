package org.gridspace.cli.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.testkit.SourceCheckout;

/** A laptop that reaches machines through a real sshd, and optionally a real Slurm. See {@code lab.sh} for the machines. Requires root. */
public final class Lab implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Launched namespaces;
    private final Path work;

    /** @param folder an empty folder for all machines' files */
    public Lab(Path folder, boolean hasSlurm) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can create namespaces");
        assumeTrue(
                Files.exists(Path.of(hasSlurm ? "/usr/sbin/slurmctld" : "/usr/sbin/sshd")),
                "sshd or Slurm is not installed");
        work = Files.createDirectory(folder.resolve("work"));
        namespaces = Launched.shell(
                List.of(),
                "exec unshare --net --mount --uts --ipc --pid --fork --kill-child --mount-proc bash '%s' '%s' '%s' '%s' %s"
                        .formatted(
                                SourceCheckout.file("app/cli/src/test/resources/org/gridspace/cli/system/lab.sh"),
                                Files.createDirectory(folder.resolve("lab")),
                                SourceCheckout.file("app")
                                        .toAbsolutePath()
                                        .normalize()
                                        .getParent(),
                                System.getProperty("java.home"),
                                hasSlurm ? "slurm" : ""));
        namespaces.awaitOut("READY");
    }

    /** Returns the working directory on the laptop. */
    public Path work() {
        return work;
    }

    private List<String> laptop() {
        long first = namespaces.process().children().findFirst().orElseThrow().pid();
        return List.of(
                "nsenter",
                "--net",
                "--mount",
                "--uts",
                "--ipc",
                "--pid",
                "--target",
                Long.toString(first),
                "env",
                "-C",
                work.toString());
    }

    /** Starts a command on the laptop. */
    public Launched gridspace(String... args) {
        return start(null, args);
    }

    /** Starts a test program on the laptop, or a command if {@code main} is null. */
    public Launched start(Class<?> main, String... args) {
        return Launched.on(
                laptop(),
                work,
                List.of("-Dgridspace.home=" + work.resolveSibling("home"), "-Dgridspace.timeout.launch-silence=15s"),
                main,
                args);
    }

    /** Sends a signal to the JVM of a command, which is a child of {@code nsenter}. */
    public static void signal(Launched command, String name) throws Exception {
        long pid = command.process().children().findFirst().orElseThrow().pid();
        assertThat(new ProcessBuilder("kill", "-" + name, Long.toString(pid))
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Runs a script as root on the laptop, and returns its output. */
    public String run(String script) throws IOException {
        var command = new ArrayList<>(laptop());
        command.addAll(List.of("bash", "-c", script));
        return new String(
                        new ProcessBuilder(command)
                                .redirectErrorStream(true)
                                .start()
                                .getInputStream()
                                .readAllBytes(),
                        UTF_8)
                .strip();
    }

    /** Runs a script without single quotes as root on a machine, and returns its output. */
    public String on(String machine, String script) throws IOException {
        return run("nsenter --net --mount --uts --target $(cat /run/lab/" + machine + ".pid) bash -c '" + script + "'");
    }

    /** Returns the user's processes on all machines, and the ssh processes on the laptop. */
    public String processes() throws IOException {
        return run("ps -e -o user=,stat=,args= | grep -E '^tester +[^Z ]|^root +[^ ]+ +ssh ' | cut -c 1-200");
    }

    @Override
    public void close() throws Exception {
        namespaces.process().getOutputStream().close();
        namespaces.awaitExit(PATIENCE);
    }
}
