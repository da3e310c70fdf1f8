package org.gridspace.grid;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.common.ByteSizes;
import org.gridspace.disk.TextFileDecoder;
import org.gridspace.grid.launch.LaunchSettings;
import org.gridspace.grid.launch.LaunchSettings.Key;
import org.gridspace.grid.launch.LaunchSettings.Kind;
import org.gridspace.job.JobNeeds;

/**
 * Describes workers that {@link Grid#launch} starts on other machines, which need only Java 25 or later and a shell.
 * Immutable: each method returns a changed copy, or throws {@link IllegalArgumentException} for an invalid value.
 *
 * <pre>{@code
 * try (Grid grid = Grid.launch(
 *         Workers.ssh("attic", "elm"),
 *         Workers.slurm("-c", "32", "-t", "4:00:00").via("login").setup("module load java").scale(0, 20))) { … }
 * }</pre>
 *
 * <p>The program trusts these workers, so the administrators of their machines can run code in it.
 */
@PublicApi
public final class Workers {
    private static final int MAX_WORKERS = 1_000;
    private static final int MAX_SLOTS = 512;
    private static final long MIN_MEMORY = 64L << 20;
    private static final int MAX_POLICY_BYTES = 256 << 10;
    private static final Pattern SEVERAL_TASKS = Pattern.compile(" (-n|--ntasks|--ntasks-per-node)[ =]?(?!1 )\\d");
    private static final Pattern REDIRECTION = Pattern.compile(" (-[io]|-l |--(input|output|label|pty)[ =])");

    private final LaunchSettings settings;

    private Workers(LaunchSettings settings) {
        if (settings.has(Key.POLICY)
                && Stream.of(Key.READ, Key.WRITE, Key.NETWORK, Key.PROGRAMS, Key.UNCONFINED)
                        .anyMatch(settings::has)) {
            throw new IllegalArgumentException(
                    "read, write, network, programs and unconfined cannot be combined with a policy file; grant the access in the file instead");
        }
        this.settings = settings;
    }

    private static Workers of(Kind kind, List<String> words) {
        return new Workers(LaunchSettings.EMPTY.with(Key.KIND, kind).plus(Key.WORDS, words));
    }

    /**
     * Returns one worker on each host. The {@code ssh} command logs in, so your ssh configuration applies.
     *
     * @param hosts destinations such as {@code attic}, {@code ada@elm} or {@code ssh://elm:2222}; at least one
     * @return the workers
     */
    public static Workers ssh(String... hosts) {
        require(hosts.length >= 1 && hosts.length <= MAX_WORKERS, "ssh needs 1 to " + MAX_WORKERS + " hosts");
        return of(Kind.SSH, Stream.of(hosts).map(host -> name("host", host)).toList());
    }

    /**
     * Returns one worker in a Slurm allocation, with one slot for each allocated core.
     *
     * @param options options of {@code srun}, such as {@code "-c", "32"}
     * @return the workers
     */
    public static Workers slurm(String... options) {
        String all = " " + String.join(" ", options) + " ";
        require(
                !SEVERAL_TASKS.matcher(all).find(),
                "a Slurm worker is one task; ask for its cores with -c, and set the number of workers instead of -n");
        require(
                !REDIRECTION.matcher(all).find(),
                "a Slurm worker needs the input and output of srun, so -i, -o, -l and --pty cannot be used");
        return of(Kind.SLURM, List.of(options));
    }

    /**
     * Returns one worker in a Kubernetes pod. The pod gets one core and 2 GiB for each of its {@link #slots}, by default one.
     *
     * @param image a container image with Java and a shell, such as {@code eclipse-temurin:25}
     * @param options options of {@code kubectl run}, such as {@code "--namespace", "batch"}
     * @return the workers
     */
    public static Workers kubernetes(String image, String... options) {
        return of(
                Kind.KUBERNETES,
                Stream.concat(Stream.of(name("image", image)), Stream.of(options))
                        .toList());
    }

    /**
     * Returns one worker that is started through any command.
     *
     * @param words a command whose standard input and output are those of a shell, such as {@code docker exec -i box sh}
     * @return the workers
     */
    public static Workers command(String... words) {
        require(words.length >= 1, "the command that starts a worker is empty; pass the program and its arguments");
        return of(Kind.COMMAND, List.of(words));
    }

    /**
     * Runs {@code srun} or {@code kubectl} on another machine. By default, they run on this one.
     *
     * @param login the ssh destination of that machine
     * @return the changed workers
     */
    public Workers via(String login) {
        require(
                settings.kind() == Kind.SLURM || settings.kind() == Kind.KUBERNETES,
                "only Slurm and Kubernetes are reached through a login machine; for ssh, set ProxyJump in your ssh configuration");
        return with(Key.VIA, name("host", login));
    }

    /**
     * Lets the number of workers grow while tasks wait, and shrink when workers are idle. With ssh, workers are spread over the hosts.
     *
     * @param min the number of workers that always run, from 0
     * @param max the highest number of workers, from 1 to 1,000
     * @return the changed workers
     */
    public Workers scale(int min, int max) {
        require(
                min >= 0 && min <= max && max >= 1 && max <= MAX_WORKERS,
                "the number of workers must be a range within 0.." + MAX_WORKERS + " that allows one worker, but was "
                        + min + ".." + max);
        return with(Key.MIN, min).with(Key.MAX, max);
    }

    /**
     * Sets the time after which an idle worker above the minimum ends. The default is one minute, and five minutes with Slurm.
     *
     * @param timeout at least one second
     * @return the changed workers
     */
    public Workers idleTimeout(Duration timeout) {
        require(timeout.toSeconds() >= 1, "the idle timeout must be 1 s or more, but was " + timeout);
        return with(Key.IDLE_MILLIS, timeout.toMillis());
    }

    /**
     * Adds a command that prepares a worker's machine. It runs in a login shell, before Java is looked up.
     *
     * @param command shell text such as {@code module load java}
     * @return the changed workers
     */
    public Workers setup(String command) {
        return plus(Key.SETUP, List.of(command));
    }

    /**
     * Names the {@code java} command on the workers' machines. The default is the one in {@code JAVA_HOME} or on the {@code PATH}.
     *
     * @param path the path of the command, or of the JDK
     * @return the changed workers
     */
    public Workers java(String path) {
        return with(Key.JAVA, path);
    }

    /**
     * Sets the number of tasks that each worker runs at a time. The default is the number of its cores.
     *
     * @param count from 1 to 512
     * @return the changed workers
     */
    public Workers slots(int count) {
        require(count >= 1 && count <= MAX_SLOTS, "a worker must have 1 to " + MAX_SLOTS + " slots, not " + count);
        return with(Key.SLOTS, count);
    }

    /**
     * Sets the memory that the tasks of each worker share. The default is three quarters of its machine's or allocation's memory.
     *
     * @param size a size such as {@code 16g}, at least {@code 64m}
     * @return the changed workers
     */
    public Workers memory(String size) {
        long bytes = ByteSizes.parse(size);
        require(bytes >= MIN_MEMORY, "the memory of a worker must be 64m or more, but was " + size);
        return with(Key.MEMORY, bytes);
    }

    /**
     * Adds labels that a job can require.
     *
     * @param labels words such as {@code gpu}
     * @return the changed workers
     */
    public Workers label(String... labels) {
        return plus(Key.LABELS, List.copyOf(JobNeeds.labels(Set.copyOf(List.of(labels)))));
    }

    /**
     * Sets a policy that defines what tasks may do, in place of the other access options.
     *
     * @param file a policy file on this machine, which is read at once
     * @return the changed workers
     */
    public Workers policy(Path file) {
        try {
            require(Files.size(file) <= MAX_POLICY_BYTES, "the policy file " + file + " is larger than 256 KiB");
            return with(Key.POLICY, TextFileDecoder.toText(file, Files.readAllBytes(file)));
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot read the policy file " + file + "; check the path and its permissions", e);
        }
    }

    /**
     * Lets tasks read files or folders, as {@link LocalOptions.Builder#read} does.
     *
     * @param paths paths on the workers' machines
     * @return the changed workers
     */
    public Workers read(Path... paths) {
        return plus(Key.READ, List.of(paths));
    }

    /**
     * Lets tasks read and change files or folders, as {@link LocalOptions.Builder#write} does.
     *
     * @param paths paths on the workers' machines
     * @return the changed workers
     */
    public Workers write(Path... paths) {
        return plus(Key.WRITE, List.of(paths));
    }

    /**
     * Allows tasks to connect to a host and port, as {@link LocalOptions.Builder#network} does.
     *
     * @param hostAndPort the host and port, such as {@code api.example.org:443}
     * @return the changed workers
     */
    public Workers network(String hostAndPort) {
        LocalOptions.builder().network(hostAndPort); // validates the address
        return plus(Key.NETWORK, List.of(hostAndPort));
    }

    /**
     * Lets tasks start programs inside their sandbox.
     *
     * @return the changed workers
     */
    public Workers programs() {
        return with(Key.PROGRAMS, true);
    }

    /**
     * Runs tasks without a sandbox, as plain processes of your account on the workers' machines.
     *
     * @return the changed workers
     */
    public Workers unconfined() {
        return with(Key.UNCONFINED, true);
    }

    /** Returns everything that has been set. */
    @Internal
    public LaunchSettings settings() {
        return settings;
    }

    private Workers with(Key key, Object value) {
        return new Workers(settings.with(key, value));
    }

    private Workers plus(Key key, List<?> values) {
        return new Workers(settings.plus(key, values));
    }

    /** A name with a leading hyphen would be taken for an option. */
    private static String name(String what, String name) {
        require(
                name.matches("[^-\\s\\p{Cntrl}][^\\s\\p{Cntrl}]*"),
                "'" + name + "' is not a valid " + what + ": it must be one word that does not start with a hyphen");
        return name;
    }

    private static void require(boolean isValid, String problem) {
        if (!isValid) {
            throw new IllegalArgumentException(problem);
        }
    }
}
