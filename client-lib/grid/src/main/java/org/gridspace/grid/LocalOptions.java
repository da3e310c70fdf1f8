package org.gridspace.grid;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.common.ByteSizes;
import org.gridspace.disk.ControlGroup;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Options for an embedded grid started with {@link Grid#local(LocalOptions)}: the number of workers, the limits and
 * permissions of tasks, and where the space is stored. Immutable.
 *
 * <pre>{@code
 * var options = LocalOptions.builder()
 *         .workers(2)
 *         .memory("1g")
 *         .time(Duration.ofHours(2))
 *         .network("api.example.org:443")
 *         .build();
 * try (Grid grid = Grid.local(options)) { … }
 * }</pre>
 */
@PublicApi
public final class LocalOptions {
    private static final int MAX_PORT = 65_535;
    private static final long MIN_MEMORY = 16L << 20;
    private static final Duration MIN_TIME = Duration.ofMillis(10);

    private static final String MEMORY_OPTIONS = "(?s)-Xmx.*|-XX:Max(Heap|DirectMemory|Metaspace)Size=.*|-XX:MaxRAM.*";
    private static final String RESERVED_OPTIONS = "(?s)(-cp|-classpath|--class-path|-jar|-m|--module|--source"
            + "|-D(java\\.class\\.path|java\\.security\\.manager|java\\.io\\.tmpdir|user\\.home))(=.*)?";
    private static final String INHERITED_OPTIONS =
            "(?s)-D(file\\.encoding|user\\.(timezone|language|country|region|script|variant))=.*";

    private final int workers;
    private final long memoryBytes;
    private final @Nullable Duration time;
    private final List<HostPort> network;
    private final @Nullable Path policy;
    private final List<String> jvmOptions;
    private final int consolePort;
    private final List<Path> read;
    private final List<Path> write;
    private final boolean unconfined;
    private final boolean programs;
    private final @Nullable Path data;
    private final Duration openTimeout;

    private LocalOptions(Builder builder) {
        workers = builder.workers;
        memoryBytes = builder.memoryBytes == null
                ? Math.max(MIN_MEMORY, Runtime.getRuntime().maxMemory())
                : builder.memoryBytes;
        time = builder.time;
        network = List.copyOf(builder.network);
        policy = builder.policy;
        jvmOptions = joined(builder.jvmOptions);
        consolePort = builder.consolePort;
        read = absolute(builder.read);
        write = absolute(builder.write);
        unconfined = builder.unconfined;
        programs = builder.programs;
        data = builder.data == null ? null : builder.data.toAbsolutePath();
        openTimeout = builder.openTimeout;
        validate();
    }

    private static List<Path> absolute(List<Path> paths) {
        return paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }

    private void validate() {
        if (openTimeout.isNegative()) {
            throw new IllegalArgumentException("the time to wait for the folder must not be negative: " + openTimeout);
        }
        if (policy != null && (unconfined || programs || !read.isEmpty() || !write.isEmpty())) {
            throw new IllegalArgumentException(
                    "read, write, programs and unconfined cannot be combined with a policy file; grant the access in the file instead: "
                            + policy);
        }
        jvmOptions.forEach(LocalOptions::checkJvmOption);
        if (workers < 1) {
            throw new IllegalArgumentException("the number of workers must be 1 or more, but was " + workers);
        }
        if (memoryBytes < MIN_MEMORY) {
            throw new IllegalArgumentException(
                    "the memory of a task must be 16m or more, but was " + memoryBytes + " bytes");
        }
        if (time != null && time.compareTo(MIN_TIME) < 0) {
            throw new IllegalArgumentException("the time limit of a task must be 10 ms or more, but was " + time);
        }
    }

    /** Joins a long option with the value that follows it, as in {@code --add-modules=NAME}. */
    private static List<String> joined(List<String> words) {
        List<String> options = new ArrayList<>();
        for (String word : words) {
            int last = options.size() - 1;
            if (!word.startsWith("-") && last >= 0 && options.get(last).matches("--[^=]+")) {
                options.set(last, options.get(last) + "=" + word);
            } else {
                options.add(word);
            }
        }
        return List.copyOf(options);
    }

    private static void checkJvmOption(String option) {
        String problem = null;
        if (!option.startsWith("-")) {
            problem = "it does not start with a hyphen, as -Xss4m does";
        } else if (option.matches(MEMORY_OPTIONS)) {
            problem = "limit the memory of tasks with memory() or a policy file instead";
        } else if (option.matches(RESERVED_OPTIONS)) {
            problem = "the sandbox sets it";
        } else if (option.matches(INHERITED_OPTIONS)) {
            problem = "tasks have the program's charset, time zone and locale, so set it for the program instead";
        }
        if (problem != null) {
            throw new IllegalArgumentException("cannot use the JVM option '" + option + "' for tasks: " + problem);
        }
    }

    /**
     * Returns the default options: one worker per core, the same maximum heap size as this program, no time limit and
     * no network access.
     */
    public static LocalOptions standard() {
        return builder().build();
    }

    /** Returns a builder that is initialized with the default options. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns a builder that is initialized with these options, except that it has the given JVM options. */
    @Internal
    public Builder toBuilder(List<String> newJvmOptions) {
        var copy = new Builder();
        copy.workers = workers;
        copy.memoryBytes = policy == null ? memoryBytes : null;
        copy.time = time;
        copy.network.addAll(network);
        copy.policy = policy;
        copy.jvmOptions.addAll(newJvmOptions);
        copy.consolePort = consolePort;
        copy.read.addAll(read);
        copy.write.addAll(write);
        copy.unconfined = unconfined;
        copy.programs = programs;
        copy.data = data;
        copy.openTimeout = openTimeout;
        return copy;
    }

    /** Returns the number of tasks that run at a time, each in its own process. */
    public int workers() {
        return workers;
    }

    /** Returns the maximum heap size of a task. */
    public long memoryBytes() {
        return memoryBytes;
    }

    /** Returns the maximum run time of a task, or null if there is no limit. */
    public @Nullable Duration time() {
        return time;
    }

    /** Returns the hosts and ports to which tasks may connect. */
    @Internal
    public List<HostPort> network() {
        return network;
    }

    /** Returns the {@linkplain Builder#policy policy file}, or null if there is none. */
    public @Nullable Path policy() {
        return policy;
    }

    /** Returns the options for the JVMs that run tasks. */
    public List<String> jvmOptions() {
        return jvmOptions;
    }

    /** Returns the preferred port of the web console, 0 for any, or -1 for no console. */
    public int consolePort() {
        return consolePort;
    }

    /** Returns the files and folders that tasks may read besides the working directory. */
    public List<Path> read() {
        return read;
    }

    /** Returns the files and folders that tasks may read and change. */
    public List<Path> write() {
        return write;
    }

    /** Returns whether tasks run without a sandbox. */
    public boolean unconfined() {
        return unconfined;
    }

    /** Returns whether tasks may start programs inside their sandbox. */
    public boolean programs() {
        return programs;
    }

    /** Returns the folder in which the space is stored, or null if it is in memory. */
    public @Nullable Path data() {
        return data;
    }

    /** Returns the time to wait for a {@link #data()} folder that is in use. */
    public Duration openTimeout() {
        return openTimeout;
    }

    /** Builds {@link LocalOptions}. Confined to one thread. */
    public static final class Builder {

        private final List<HostPort> network = new ArrayList<>();
        private final List<String> jvmOptions = new ArrayList<>();
        private final List<Path> read = new ArrayList<>();
        private final List<Path> write = new ArrayList<>();
        private boolean unconfined;
        private boolean programs;
        private int workers = ControlGroup.availableProcessors();
        private @Nullable Long memoryBytes;
        private @Nullable Duration time;
        private @Nullable Path policy;
        private @Nullable Path data;
        private Duration openTimeout = Duration.ZERO;
        private int consolePort = ConsoleProvider.NO_PORT;

        private Builder() {}

        /**
         * Keeps the space in a folder, so that its entries survive the end or a crash of the program. A change is on disk when its
         * call returns. The worker process starts only with the first executor. By default, the space is in memory.
         *
         * <p>The program needs {@code org.gridspace:gridspace-space} on its class path. Only one process can use the folder at a
         * time, and {@code gridspace space --data} can take it over.
         *
         * @param folder a new or empty folder, or one that has a space. It is closed to other users
         * @return this builder
         */
        public Builder data(Path folder) {
            data = Objects.requireNonNull(folder, "folder must not be null");
            return this;
        }

        /**
         * Sets how long {@link Grid#local(LocalOptions)} waits for a {@linkplain #data folder} that another process is using, such
         * as the previous instance of this program. An interrupt ends the wait. By default, it does not wait.
         *
         * @param limit the longest wait, or zero not to wait
         * @return this builder
         */
        public Builder openTimeout(Duration limit) {
            openTimeout = Objects.requireNonNull(limit, "limit must not be null");
            return this;
        }

        /**
         * Sets the number of tasks that run at a time, up to 512. Each runs in a separate process. The default is the
         * number of available cores.
         *
         * @param number the number of workers, at least 1
         * @return this builder
         */
        public Builder workers(int number) {
            workers = number;
            return this;
        }

        /**
         * Sets the maximum heap size of a task. The default is the maximum heap size of this program.
         *
         * @param size a size such as {@code 512m}, {@code 512mb} or {@code 2 GB}, at least {@code 16m}; units are
         *     powers of 1,024, and a number without a unit means bytes
         * @return this builder
         * @throws IllegalArgumentException if the size is malformed
         */
        public Builder memory(String size) {
            memoryBytes = ByteSizes.parse(size);
            return this;
        }

        /**
         * Sets the maximum run time of a task, which continues only if it has saved a new checkpoint. By default, there is no limit.
         *
         * @param longest the time limit, at least 10 ms
         * @return this builder
         */
        public Builder time(Duration longest) {
            time = longest;
            return this;
        }

        /**
         * Allows tasks to connect to a host and port. Call this once for each host. By default, tasks have no network
         * access. Connections to other addresses and ports fail.
         *
         * @param hostAndPort the host and port, such as {@code api.example.org:443}
         * @return this builder
         * @throws IllegalArgumentException if the address is malformed or the port is 0
         */
        public Builder network(String hostAndPort) {
            HostPort place = HostPort.parse(hostAndPort);
            if (place.port() == 0) {
                throw new IllegalArgumentException(
                        "cannot allow connections to port 0: " + hostAndPort + "; use 1 to 65535");
            }
            network.add(place);
            return this;
        }

        /**
         * Lets tasks read files, or folders and everything below them. By default, they can read the working directory.
         *
         * @param paths existing files or folders. A home folder, its hidden files and {@code /tmp} need {@link #unconfined}
         * @return this builder
         */
        public Builder read(Path... paths) {
            read.addAll(List.of(paths));
            return this;
        }

        /**
         * Lets tasks read and change files, or folders and everything below them. By default, they can write only to a
         * private temporary folder.
         *
         * @param paths files or folders, as for {@link #read}. A path that does not exist is created as a folder
         * @return this builder
         */
        public Builder write(Path... paths) {
            write.addAll(List.of(paths));
            return this;
        }

        /**
         * Runs tasks without a sandbox, as plain processes of this user: with the user's files, environment, network and
         * programs. The limits on memory and time still apply.
         *
         * @return this builder
         */
        public Builder unconfined() {
            unconfined = true;
            return this;
        }

        /**
         * Lets tasks start the programs below {@code /usr} and in the granted folders. These run inside the task's sandbox, and end
         * with the task.
         *
         * @return this builder
         */
        public Builder programs() {
            programs = true;
            return this;
        }

        /**
         * Sets a policy file that defines what tasks may do. The file specifies limits and hosts itself, so it cannot
         * be combined with {@link #memory}, {@link #time}, {@link #network}, {@link #read}, {@link #write} or {@link #unconfined}.
         *
         * @param file the policy file
         * @return this builder
         */
        public Builder policy(Path file) {
            policy = file;
            return this;
        }

        /**
         * Adds options for the JVMs that run tasks. Tasks already have the program's assertions, stack size, preview
         * features, incubator modules and system properties. These options replace the first two, but a system property
         * that the program has keeps the program's value.
         *
         * @param options options of the {@code java} command, such as {@code -Xss16m} or {@code -XX:+UseParallelGC}
         * @return this builder
         */
        public Builder jvmOptions(String... options) {
            jvmOptions.addAll(List.of(options));
            return this;
        }

        /**
         * Serves the web console, which shows the grid's jobs and workers, and prints its address on standard error. The
         * console listens on the loopback interface, on port 8471 if that is free, and admits only browsers that have
         * opened the printed address. On a terminal, it stays open after the program has ended until Enter is pressed.
         *
         * <p>The program needs {@code org.gridspace:gridspace-web-ui} on its class path. The system property
         * {@code gridspace.console=true} has the same effect as this method.
         *
         * @return this builder
         */
        public Builder console() {
            return console(ConsoleProvider.DEFAULT_PORT);
        }

        /**
         * Serves the web console like {@link #console()}, on another port.
         *
         * @param port the preferred port; a free port is used if it is 0 or unavailable
         * @return this builder
         * @throws IllegalArgumentException if the port is not between 0 and 65535
         */
        public Builder console(int port) {
            if (port < 0 || port > MAX_PORT) {
                throw new IllegalArgumentException("the port of the console must be from 0 to 65535, but was " + port);
            }
            consolePort = port;
            return this;
        }

        /**
         * Builds the options.
         *
         * @return the options that have been set
         * @throws IllegalArgumentException if a value is out of range, a policy file is combined with what it sets itself, or a JVM option sets what the sandbox or the program determines, such as {@code -Xmx}
         */
        public LocalOptions build() {
            if (policy != null && (memoryBytes != null || time != null || !network.isEmpty())) {
                throw new IllegalArgumentException("memory, time and network cannot be combined with a policy"
                        + " file; set them in the file instead: " + policy);
            }
            if (data != null && data.toString().isBlank()) {
                throw new IllegalArgumentException("the name of the data folder is empty");
            }
            return new LocalOptions(this);
        }
    }
}
