package org.gridspace.cli.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.gridspace.testkit.BuiltDistribution;
import org.gridspace.testkit.ShortLivedJvm;
import org.jspecify.annotations.Nullable;

/** A {@code gridspace} command that runs in a separate process, started the way the launcher starts it. */
public final class Launched implements AutoCloseable {
    /** The distribution that the build creates before these tests and that the launcher runs. */
    public static final Path DIST = BuiltDistribution.FOLDER;

    /**
     * The timeout for a command that takes about a minute on an idle machine. It is shorter than the global test
     * timeout, so that a failure includes the command's output.
     */
    public static final Duration LONGEST = Duration.ofMinutes(18);

    private static final String MAIN = "org.gridspace.console.Gridspace";
    private static final String SHIPPED = BuiltDistribution.CLASS_PATH;
    private static final String WITH_TESTS = SHIPPED + File.pathSeparator + DIST.resolveSibling("test-classes");
    private static final Pattern STORAGE =
            Pattern.compile("--(data|durability)(=.*)?|-Dgridspace\\.(home|directory)=.+");

    private final Process process;
    private final List<String> out = new CopyOnWriteArrayList<>();
    private final List<String> err = new CopyOnWriteArrayList<>();
    private final List<Thread> readers = new ArrayList<>();
    private final List<String> command;

    private Launched(List<String> command, Process process) {
        this.command = command;
        this.process = process;
        read(process.getInputStream(), out);
        read(process.getErrorStream(), err);
    }

    public static Launched gridspace(String... args) {
        return gridspaceIn(Path.of("").toAbsolutePath(), List.of(), args);
    }

    /** Starts a command in the given working directory, with additional JVM options. */
    public static Launched gridspaceIn(Path folder, List<String> jvmOptions, String... args) {
        return launch(folder, jvmOptions, WITH_TESTS, args);
    }

    /** Starts a command through a launcher script, with the given Java home and working directory. */
    public static Launched byLauncher(Path launcher, Path javaHome, Path folder, String... args) {
        var command = new ArrayList<>(List.of("env", "JAVA_HOME=" + javaHome, launcher.toString()));
        command.addAll(List.of(args));
        return start(folder, command, args);
    }

    /** Starts a command with the given class path instead of this build's. */
    public static Launched gridspaceOn(String classPath, List<String> jvmOptions, String... args) {
        return launch(Path.of("").toAbsolutePath(), jvmOptions, classPath, args);
    }

    /** Starts a command without the test classes on its class path. */
    public static Launched gridspaceWithoutTests(Path folder, String... args) {
        return launch(folder, List.of(), SHIPPED, args);
    }

    /** Starts a command in a network namespace that has only IPv6. Requires root. */
    public static Launched gridspaceWithoutIpv4(String... args) {
        String network = "ip link set lo up && ip -4 addr flush dev lo && exec \"$@\"";
        var command = new ArrayList<>(List.of("unshare", "--net", "sh", "-c", network, "sh"));
        command.addAll(command(List.of(), WITH_TESTS, args));
        return start(Path.of("").toAbsolutePath(), command, args);
    }

    /**
     * Starts a command as the member whose credentials are in {@code keys}. {@code machine} is the command prefix that
     * selects the simulated machine.
     */
    public static Launched asMember(Path keys, List<String> machine, String... args) {
        var command = new ArrayList<>(machine);
        command.addAll(command(List.of("-Dgridspace.keys=" + keys), WITH_TESTS, args));
        return start(keys.getParent(), command, args);
    }

    /** Starts a test program as the member whose credentials are in {@code keys}. */
    public static Launched programAs(Path keys, Class<?> main, String... args) {
        return program(keys.getParent(), List.of("-Dgridspace.keys=" + keys), main, args);
    }

    /** Starts a test program in the given working directory. */
    public static Launched program(Path folder, List<String> jvmOptions, Class<?> main, String... args) {
        List<String> command = command(jvmOptions, WITH_TESTS, args);
        command.set(command.indexOf(MAIN), main.getName());
        return start(folder, command, args);
    }

    /**
     * Starts a command, or a test program if {@code main} is not null, with additional JVM options. {@code machine} is
     * the command prefix that selects the simulated machine.
     */
    public static Launched on(
            List<String> machine, Path folder, List<String> jvmOptions, @Nullable Class<?> main, String... args) {
        var command = new ArrayList<>(machine);
        command.addAll(command(jvmOptions, WITH_TESTS, args));
        command.set(command.indexOf(MAIN), main == null ? MAIN : main.getName());
        return start(folder, command, args);
    }

    /** Starts a shell script. {@code machine} is the command prefix that selects the simulated machine. */
    public static Launched shell(List<String> machine, String script) {
        var command = new ArrayList<>(machine);
        command.addAll(List.of("sh", "-c", script));
        return start(Path.of("").toAbsolutePath(), command, script);
    }

    /** Starts a command on a simulated machine where {@code name} resolves to the loopback address. Requires root. */
    public static Launched gridspaceAt(String name, Path hosts, String... args) throws IOException {
        Files.writeString(hosts, "127.0.0.1 localhost " + name + "\n");
        String machine = "ip link set lo up && mount --bind \"$0\" /etc/hosts && exec \"$@\"";
        var command = new ArrayList<>(List.of("unshare", "--net", "--mount", "sh", "-c", machine, hosts.toString()));
        command.addAll(command(List.of(), WITH_TESTS, args));
        return start(Path.of("").toAbsolutePath(), command, args);
    }

    /**
     * Starts a command on a simulated machine that has its own host name and shares this machine's network. Requires
     * root.
     */
    public static Launched gridspaceOnMachine(String name, Path folder, String... args) throws IOException {
        Path hosts = Files.writeString(folder.resolve(name + ".hosts"), "127.0.0.1 localhost " + name + "\n");
        String machine = "hostname " + name + " && mount --bind \"$0\" /etc/hosts && exec \"$@\"";
        var command = new ArrayList<>(List.of("unshare", "--uts", "--mount", "sh", "-c", machine, hosts.toString()));
        command.addAll(command(List.of(), WITH_TESTS, args));
        return start(folder, command, args);
    }

    /** Returns the words that start {@code gridspace} with the given JVM options, for use in a script. */
    public static List<String> gridspaceWords(List<String> jvmOptions) {
        return command(jvmOptions, SHIPPED);
    }

    private static Launched launch(Path folder, List<String> jvmOptions, String classPath, String... args) {
        return start(folder, command(jvmOptions, classPath, args), args);
    }

    private static List<String> command(List<String> jvmOptions, String classPath, String... args) {
        var command = new ArrayList<String>();
        // Tests that run as a background job ignore SIGINT, and child processes would inherit that.
        command.addAll(List.of("env", "--default-signal=INT"));
        command.addAll(ShortLivedJvm.command());
        command.addAll(BuiltDistribution.archiveOptions());
        if (args.length > 0 && List.of("worker", "node").contains(args[0])) {
            command.add(ShortLivedJvm.SANDBOXES);
        }
        command.add("-Dgridspace.sandbox.image=" + DIST.resolve("runtime-image"));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", classPath, MAIN));
        command.addAll(List.of(args));
        if (args.length > 0 && args[0].equals("space") && command.stream().noneMatch(STORAGE.asMatchPredicate())) {
            command.add("--durability=memory"); // the default is a folder in the real home directory
        }
        if (classPath.startsWith(SHIPPED) && args.length > 0 && args[0].equals("worker")) {
            command.addAll(List.of("--hold", "10s")); // a short lease expires under load, and a task prints twice
        }
        return command;
    }

    private static Launched start(Path folder, List<String> command, String... args) {
        try {
            return new Launched(
                    List.of(args),
                    new ProcessBuilder(command).directory(folder.toFile()).start());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    public Process process() {
        return process;
    }

    public List<String> out() {
        return out;
    }

    public List<String> err() {
        return err;
    }

    /** Waits for the READY line and returns its words. */
    public List<String> awaitReady() {
        awaitOut("READY ");
        return List.of(out.get(0).split(" "));
    }

    public void awaitOut(String start) {
        await("prints " + start, () -> out.stream().anyMatch(line -> line.startsWith(start)));
    }

    public void awaitErr(String start) {
        await("says " + start, () -> err.stream().anyMatch(line -> line.startsWith(start)));
    }

    /** Waits until the process has at least {@code count} descendants. */
    public void awaitDescendants(int count) {
        await("has " + count + " descendants", () -> descendants().size() >= count);
    }

    private void await(String what, Callable<Boolean> condition) {
        Awaitility.await(String.join(" ", command) + " " + what)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(20))
                .failFast(() -> {
                    boolean over = !process.isAlive() && readers.stream().noneMatch(Thread::isAlive);
                    if (over && !condition.call()) {
                        throw new AssertionError("ended with " + process.exitValue() + ": " + out + err);
                    }
                })
                .until(condition);
    }

    /** Waits until the process has exited and all its output has been read, and returns the exit code. */
    public int awaitExit(Duration atMost) throws InterruptedException {
        if (!process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new AssertionError(
                    command + " has not ended within " + atMost + "; it said " + out + " " + err + "\n" + threadDump());
        }
        for (Thread reader : readers) {
            reader.join();
        }
        return process.exitValue();
    }

    private String threadDump() {
        if (!process.info().command().orElse("").endsWith("java")) {
            return ""; // the signal of jcmd would end any other program
        }
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var dump = new ProcessBuilder("timeout", "60", jcmd, "" + process.pid(), "Thread.print", "-l");
        try (InputStream text = dump.redirectErrorStream(true).start().getInputStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "There is no thread dump: " + e;
        }
    }

    public List<ProcessHandle> descendants() {
        return process.descendants().toList();
    }

    public void kill() {
        process.destroyForcibly();
    }

    /** Sends the named signal to the process. */
    public void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + name, "" + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Override
    public void close() {
        List<ProcessHandle> all = descendants();
        process.destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join(); // until then, it may still write to a folder that the test deletes
    }

    private void read(InputStream from, List<String> lines) {
        var reader = new Thread(() -> {
            try (var text = new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8))) {
                text.lines().forEach(lines::add);
            } catch (IOException | java.io.UncheckedIOException e) {
                lines.add("(" + e.getMessage() + ")");
            }
        });
        reader.setDaemon(true);
        reader.start();
        readers.add(reader);
    }
}
