package org.gridspace.grid;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.cache.CacheSettings;
import org.gridspace.common.ByteSizes;
import org.gridspace.graph.KryoSerializers;
import org.gridspace.job.InputEntry;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.JobTrust;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.gridspace.keys.Member;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.value.MutationDetector;
import org.jspecify.annotations.Nullable;

/**
 * Options for running a job, passed to {@link Grid#executor(String, JobOptions)}. Immutable, except for the byte arrays
 * of the resources, which must not be modified while the job is open.
 */
@PublicApi
public final class JobOptions {
    private static final JobOptions STANDARD = builder().build();

    private final Map<String, byte[]> resources;
    private final SandboxDemand sandbox;
    private final Duration lease;
    private final Map<String, Path> inputs;
    private final TaskOutput output;
    private final Scheduling scheduling;
    private final JobTrust trust;
    private final ProgressOptions progress;
    private final boolean failOnWarnings;
    private final Map<Class<?>, Class<?>> kryoSerializers;
    private final @Nullable CacheSettings cache;

    private JobOptions(Builder builder) {
        if (builder.lease.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("the lease of a job must be 1 second or more, but was " + builder.lease);
        }
        resources = Map.copyOf(builder.resources);
        sandbox = builder.sandbox;
        lease = builder.lease;
        inputs = Map.copyOf(builder.inputs);
        output = builder.output;
        scheduling = builder.scheduling();
        trust = builder.jobTrust();
        progress = builder.progress;
        failOnWarnings = builder.failOnWarnings;
        kryoSerializers = Collections.unmodifiableMap(new LinkedHashMap<>(builder.kryoSerializers));
        cache = builder.cache;
    }

    /**
     * Returns the default options: no resources, any sandbox level, a lease of one minute, no inputs,
     * {@link TaskOutput#SHOWN} and the default scheduling.
     */
    public static JobOptions standard() {
        return STANDARD;
    }

    /** Returns a builder that is initialized with the default options. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the {@linkplain Builder#resource resources} by name. */
    public Map<String, byte[]> resources() {
        return resources;
    }

    /** Returns the weakest acceptable sandbox level. */
    public SandboxDemand sandbox() {
        return sandbox;
    }

    /** Returns how long the job's entries stay in the space after the master has stopped renewing them. */
    public Duration lease() {
        return lease;
    }

    /** Returns the {@linkplain Builder#input input files and folders} by name. */
    public Map<String, Path> inputs() {
        return inputs;
    }

    /** Returns how the lines that tasks print or log are handled. */
    public TaskOutput output() {
        return output;
    }

    /** Returns which workers run the tasks, and how many times. */
    @Internal
    public Scheduling scheduling() {
        return scheduling;
    }

    /** Returns whom the job trusts, and what it exchanges with untrusted workers. */
    @Internal
    public JobTrust trust() {
        return trust;
    }

    /** Returns how the job reports its progress. */
    ProgressOptions progress() {
        return progress;
    }

    /** Returns whether warnings about differences from threads are failures. */
    public boolean failOnWarnings() {
        return failOnWarnings;
    }

    /** Returns the Kryo serializer of each class that has one. */
    @Internal
    public Map<Class<?>, Class<?>> kryoSerializers() {
        return kryoSerializers;
    }

    /** Returns where results are kept for later runs, or null if they are not. */
    @Internal
    public @Nullable CacheSettings cache() {
        return cache;
    }

    /** Builds {@link JobOptions}. Confined to one thread. */
    public static final class Builder {
        /** No task has a smaller heap, so a smaller number most likely lacks its unit by mistake. */
        private static final long MIN_MEMORY_WITHOUT_UNIT = 16L << 20;

        private static final long MAX_PROGRAM_MEMORY = 1L << 48;

        private final Map<String, byte[]> resources = new LinkedHashMap<>();
        private final Map<String, Path> inputs = new LinkedHashMap<>();
        private SandboxDemand sandbox = SandboxDemand.PROCESS;
        private Duration lease = Duration.ofMinutes(1);

        private TaskOutput output = TaskOutput.SHOWN;

        private final Set<String> labels = new HashSet<>();
        private int priority;
        private long memoryBytes;
        private int slots = 1;
        private int quorum = 1;
        private @Nullable BiPredicate<@Nullable Object, @Nullable Object> same;
        private boolean checksAll;
        private int retries;
        private @Nullable Duration deadline;
        private boolean secondCopies;
        private boolean picksWorkers;
        private boolean isIdempotent;
        private JobTrust.Admission admission = JobTrust.Admission.UNSTATED;
        private final Set<String> trustedOwners = new HashSet<>();
        private final List<String> acceptedResults = new ArrayList<>();
        private long maxResultBytes = JobTrust.MAX_RESULT_BYTES;
        private final Set<String> properties = new HashSet<>();
        private final Set<String> variables = new HashSet<>();
        private final Map<Class<?>, Class<?>> kryoSerializers = new LinkedHashMap<>();
        private ProgressOptions progress = ProgressOptions.NONE;
        private boolean failOnWarnings;
        private @Nullable CacheSettings cache;

        private Builder() {}

        /**
         * Adds a resource that tasks can load with {@code getResourceAsStream("/name")}. All resources may have at most 32 MiB
         * together with the job's classes.
         *
         * @param name the name of the resource, without the leading slash
         * @param bytes the content; must not be modified while the job is open
         */
        public Builder resource(String name, byte[] bytes) {
            resources.put(name, Objects.requireNonNull(bytes, "bytes must not be null"));
            return this;
        }

        /**
         * Adds a file or folder that tasks can read with {@code JobSpace.current().input(name)}. It may be gigabytes in
         * size. It is uploaded once to the space's hosts, unless they already have it, and sent once to each worker
         * that needs it. It is read when the first task is submitted and must not be modified until that call returns.
         *
         * @param name the name under which tasks request the input
         * @param path the file or folder
         * @throws IllegalArgumentException if the path is not readable, or the name is not a valid file name
         */
        public Builder input(String name, Path path) {
            if (!Files.isReadable(path)) {
                throw new IllegalArgumentException(
                        "input " + name + " cannot be read: " + path + "; check the path and its permissions");
            }
            inputs.put(InputEntry.requireName(name), path);
            return this;
        }

        /**
         * Sets the weakest acceptable sandbox level. The default is {@link SandboxDemand#PROCESS}, which accepts any
         * sandbox. Tasks wait while no worker provides the level, and always run at the strongest level of their worker.
         *
         * @param weakest the minimum sandbox level
         */
        public Builder sandbox(SandboxDemand weakest) {
            sandbox = Objects.requireNonNull(weakest, "weakest must not be null");
            return this;
        }

        /**
         * Sets how long the job's entries stay in the space after the master has stopped renewing them. The default is
         * one minute.
         *
         * @param duration the lease, at least 1 second
         */
        public Builder lease(Duration duration) {
            lease = duration;
            return this;
        }

        /**
         * Sets how the lines that tasks print or log are handled. The default is {@link TaskOutput#SHOWN}.
         *
         * @param wish the output mode
         */
        public Builder output(TaskOutput wish) {
            output = wish;
            return this;
        }

        /**
         * Sets the priority of the job relative to other jobs of the same owner. The default is 0.
         *
         * @param higherFirst the priority; workers serve jobs with a higher value first
         */
        public Builder priority(int higherFirst) {
            priority = higherFirst;
            return this;
        }

        /**
         * Makes the master assign each task to the worker that is expected to finish it first, based on the workers'
         * offers. By default, workers pull tasks from a queue. Setting {@link #needs}, {@link #memory}, {@link #slots},
         * {@link #quorum(int)} or {@link #secondCopies} to a value other than the
         * default also enables assignment.
         */
        public Builder pickWorkers() {
            picksWorkers = true;
            return this;
        }

        /**
         * Requires workers that were started with all of the given labels. By default, no labels are required.
         *
         * @param wanted the labels, such as {@code gpu}; case is ignored
         * @throws IllegalArgumentException if a label is invalid, or there are more than 64
         */
        public Builder needs(String... wanted) {
            labels.addAll(JobNeeds.labels(List.of(wanted)));
            return this;
        }

        /**
         * Requires workers whose policy gives each task a heap of at least the given size. By default, any size is
         * accepted. Under the default policy, the workers of the job's owner grant it if they have that much memory.
         *
         * @param size a size such as {@code 4g}, {@code 512mb} or {@code 2 GB}; units are powers of 1,024, and a number
         *     without a unit means bytes
         * @throws IllegalArgumentException if the size is malformed, or has no unit and is less than 16 MiB
         */
        public Builder memory(String size) {
            long bytes = ByteSizes.parse(size);
            if (bytes < MIN_MEMORY_WITHOUT_UNIT && size.chars().noneMatch(Character::isLetter)) {
                throw new IllegalArgumentException("the memory size '" + size + "' means " + bytes
                        + " bytes, which is too small; add a unit, as in 512m or 2g");
            }
            memoryBytes = bytes;
            return this;
        }

        /**
         * Sets the number of worker slots that each task occupies. Use this for tasks that compute on several threads.
         * The worker runs that many fewer other tasks, and sets {@code OMP_NUM_THREADS} for granted programs. The default is 1.
         *
         * @param each the number of slots per task, at least 1
         */
        public Builder slots(int each) {
            slots = each;
            return this;
        }

        /**
         * Sets the memory that the programs of one task need together. The task occupies enough slots to cover it. By default,
         * programs get what the worker's policy grants for the task's slots.
         *
         * @param size a size such as {@code 4g}
         */
        public Builder programMemory(String size) {
            String label = JobNeeds.PROGRAM_MEMORY + "=" + ByteSizes.parseClamped(size, MAX_PROGRAM_MEMORY);
            labels.removeIf(JobNeeds::isProgramMemory);
            labels.add(label);
            return this;
        }

        /**
         * Accepts a result only when workers of the given number of different owners have returned the same value,
         * compared field by field. Use this only for tasks whose result depends on nothing but their captured
         * values. The default is 1, which accepts the first result.
         *
         * @param owners the number of owners that must agree, from 1 to 9
         */
        public Builder quorum(int owners) {
            quorum = owners;
            return owners > 1 && admission == JobTrust.Admission.UNSTATED ? anyWorker() : this;
        }

        /**
         * Sets a quorum like {@link #quorum(int)}, with a custom comparison of results.
         *
         * @param <T> the result type of the tasks
         * @param owners the number of owners that must agree, from 1 to 9
         * @param agree tests whether two results agree. It runs in this program; if it throws an exception, the task
         *     fails
         */
        @SuppressWarnings("unchecked")
        public <T> Builder quorum(int owners, BiPredicate<T, T> agree) {
            same = (BiPredicate<@Nullable Object, @Nullable Object>)
                    Objects.requireNonNull(agree, "agree must not be null");
            return quorum(owners);
        }

        /**
         * Makes a quorum check every task. By default, once 100 results of an owner have agreed and none was outvoted,
         * some of that owner's results are accepted without a check.
         */
        public Builder checkAll() {
            checksAll = true;
            return this;
        }

        /**
         * Sets how many times a task is run again after it has thrown an exception or its process has died. Retries use
         * another worker if there is one. The default is 0.
         *
         * @param most the maximum number of retries, from 0 to 100
         */
        public Builder retries(int most) {
            retries = most;
            return this;
        }

        /**
         * Sets the time after which an unfinished task is stopped and fails. By default, there is no deadline.
         *
         * @param afterSubmission the time limit, measured from the submission of each task; must be positive
         */
        public Builder deadline(Duration afterSubmission) {
            deadline = afterSubmission;
            return this;
        }

        /**
         * Declares that a task may run again after it has changed a shared object, a synchronizer or a shared value. By default,
         * such a task fails if its attempt is lost or given back, because the next attempt would repeat the changes.
         */
        public Builder idempotent() {
            isIdempotent = true;
            return this;
        }

        /**
         * Enables speculative execution: an idle worker may start a second attempt of a slow task, and the first result
         * is used. Use this only for tasks that can safely run twice at the same time. Disabled by default.
         */
        public Builder secondCopies() {
            secondCopies = true;
            return this;
        }

        /**
         * Runs the job's tasks only on trusted workers: those of this program's owner, and of the owners named with
         * {@link #trust}. The hosts of the space still see the job. This is the default in a secured grid; the call
         * overrides {@code gridspace run --any-worker} and the options that imply {@link #anyWorker}.
         */
        public Builder trustedWorkersOnly() {
            admission = JobTrust.Admission.TRUSTED;
            return this;
        }

        /**
         * Lets untrusted workers run the job's tasks, and so see its code and all that the tasks hold. A {@link #quorum(int)}
         * implies this option.
         */
        public Builder anyWorker() {
            admission = JobTrust.Admission.ANY;
            return this;
        }

        /**
         * Treats the workers of other owners like this program's own. They receive its configuration files, and their
         * results are deserialized without restrictions, so they can run code in this program. Requires a secured grid.
         *
         * @param owners the names of the owners, as shown by {@code gridspace keys list}
         * @throws IllegalArgumentException if a name is invalid
         */
        public Builder trust(String... owners) {
            for (String owner : owners) {
                trustedOwners.add(Member.requireName(owner));
            }
            return this;
        }

        /**
         * Allows untrusted workers to return instances of further classes, and allows the deserialization methods of
         * these classes to run.
         *
         * @param patterns class names; {@code org.acme.*} stands for a package, and {@code org.acme.**} also for its
         *     subpackages
         * @throws IllegalArgumentException if a pattern is malformed
         */
        public Builder acceptResults(String... patterns) {
            ClassPatterns.check(List.of(patterns));
            acceptedResults.addAll(List.of(patterns));
            return this;
        }

        /**
         * Sets the size of the largest result that the program reads from an untrusted worker. The default is 256 MiB. A
         * task with a larger result runs again on a trusted worker, or fails.
         *
         * @param size a size such as {@code 1g} or {@code 512mb}; units are powers of 1,024
         * @throws IllegalArgumentException if the size is malformed
         */
        public Builder acceptResultSize(String size) {
            maxResultBytes = ByteSizes.parse(size);
            return this;
        }

        /**
         * Sends system properties to every worker, including untrusted ones, even if they look like credentials.
         *
         * @param names the names of the properties
         */
        public Builder property(String... names) {
            properties.addAll(List.of(names));
            return this;
        }

        /**
         * Copies the objects of a class, and of its subclasses, with a serializer for the Kryo on the program's class path. Use it
         * for a class that cannot be copied field by field, such as one with native memory. Untrusted workers get such objects, but
         * cannot return them.
         *
         * @param type the class
         * @param serializer a subclass of Kryo's {@code Serializer} that has a constructor without parameters
         * @throws IllegalArgumentException if {@code serializer} is no such class
         */
        public Builder kryoSerializer(Class<?> type, Class<?> serializer) {
            if (KryoSerializers.packageOf(serializer) == null
                    || Stream.of(serializer.getDeclaredConstructors())
                            .noneMatch(each -> each.getParameterCount() == 0)) {
                throw new IllegalArgumentException(serializer.getName()
                        + " must extend Kryo's Serializer and have a constructor without parameters");
            }
            kryoSerializers.put(type, serializer);
            return this;
        }

        /**
         * Sends environment variables to every worker, including untrusted ones, so that tasks get them from {@link System#getenv}.
         *
         * @param names the names of the variables; those that are not set are ignored
         * @throws IllegalArgumentException if a name contains {@code =}
         */
        public Builder env(String... names) {
            for (String name : names) {
                if (name.contains("=")) {
                    throw new IllegalArgumentException(
                            "env takes the name of one of the program's environment variables, without a value; remove the part from '=' on");
                }
                variables.add(name);
            }
            return this;
        }

        /**
         * Shows a progress bar for the job's tasks on standard error, with the rate and the time left. To count the
         * elements of a mapping instead, use {@link Mapping#progress}.
         *
         * @param label the text in front of the bar
         */
        public Builder progress(String label) {
            progress = progress.withBar(label);
            return this;
        }

        /**
         * Adds a listener that is called about ten times per second from the first submission on, and once when the job
         * has finished. It runs on a thread of the grid, one call at a time.
         *
         * @param listener receives the number of finished tasks
         */
        public Builder onProgress(Consumer<? super Progress> listener) {
            progress = progress.withListener(listener);
            return this;
        }

        /**
         * Lets tasks change their copies of captured, static and broadcast values. By default, such a task fails.
         */
        public Builder allowLocalChanges() {
            resources.put(MutationDetector.ALLOWED_FILE, new byte[0]);
            return this;
        }

        /**
         * Turns every warning about a possible difference from threads into a failure, for tests: {@code submit} throws
         * an {@code IllegalArgumentException}, or the task fails. Disabled by default.
         */
        public Builder failOnWarnings() {
            failOnWarnings = true;
            return this;
        }

        /**
         * Keeps results on this machine's disk, and reuses them in later runs while their code, values and settings are the
         * same. A reused result repeats neither output nor side effects. Disabled by default.
         *
         * @param name the name of the cache, as {@code gridspace cache} shows it
         */
        public Builder cache(String name) {
            return cache(new CacheSettings(name, null, CacheSettings.Rules.PLAIN));
        }

        /**
         * Like {@link #cache(String)}, but also for tasks that open files by name or connect to servers.
         *
         * @param name the name of the cache
         * @param dataVersion any text that you change whenever that data changes
         */
        public Builder cache(String name, String dataVersion) {
            return cache(new CacheSettings(
                    name,
                    Objects.requireNonNull(dataVersion, "dataVersion must not be null"),
                    CacheSettings.Rules.PLAIN));
        }

        /** Sets a cache with rules of its own. */
        @Internal
        public Builder cache(CacheSettings settings) {
            cache = settings;
            return this;
        }

        /**
         * Builds the options.
         *
         * @return the options that have been set
         * @throws IllegalArgumentException if a value is out of range
         */
        public JobOptions build() {
            return new JobOptions(this);
        }

        private Scheduling scheduling() {
            var needs = new JobNeeds(labels, memoryBytes, slots, quorum);
            return new Scheduling(
                    priority, needs, same, checksAll, retries, deadline, secondCopies, picksWorkers, isIdempotent);
        }

        private JobTrust jobTrust() {
            return new JobTrust(admission, trustedOwners, acceptedResults, properties, variables, maxResultBytes);
        }
    }
}
