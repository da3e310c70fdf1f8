package org.gridspace.grid;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.gridspace.job.InputEntry;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.jspecify.annotations.Nullable;

/**
 * How a job is to be run. Immutable, but for the resources' bytes, which must not change while the job is open.
 *
 * @param resources what the tasks find with {@code getResourceAsStream("/name")}, by name without the slash; together with
 *     the job's classes at most 32 MiB
 * @param sandbox the weakest sandbox that will do; while no worker of the grid has one, tasks wait. A task always runs at the
 *     strongest level that its worker reaches, and only a worker whose owner allows it runs strangers' tasks below {@code full}
 * @param lease how long what the job wrote stays in the space without its master, 1 second or more
 * @param inputs files and folders of any size, by the name by which tasks ask for them ({@link org.gridspace.task.JobSpace#input})
 * @param output what becomes of the lines that the tasks print and log
 * @param scheduling who is to run the tasks, and how often
 */
public record JobOptions(
        Map<String, byte[]> resources,
        SandboxDemand sandbox,
        Duration lease,
        Map<String, Path> inputs,
        TaskOutput output,
        Scheduling scheduling) {
    private static final JobOptions STANDARD = builder().build();

    /** Checks the lease. */
    public JobOptions {
        resources = Map.copyOf(resources);
        inputs = Map.copyOf(inputs);
        if (lease.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("a job's lease is 1 second or more, not " + lease);
        }
    }

    /** Whichever worker has time takes the next task. */
    public JobOptions(
            Map<String, byte[]> resources,
            SandboxDemand sandbox,
            Duration lease,
            Map<String, Path> inputs,
            TaskOutput output) {
        this(resources, sandbox, lease, inputs, output, Scheduling.STANDARD);
    }

    /** Without inputs, and with the output shown. */
    public JobOptions(Map<String, byte[]> resources, SandboxDemand sandbox, Duration lease) {
        this(resources, sandbox, lease, Map.of(), TaskOutput.SHOWN);
    }

    /** No resources, any sandbox, a lease of a minute, no inputs, and the output shown. */
    public static JobOptions standard() {
        return STANDARD;
    }

    /** Begins with the standard options. */
    public static Builder builder() {
        return new Builder();
    }

    /** Gathers options. Confined to one thread. */
    public static final class Builder {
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

        private Builder() {}

        /** Adds a resource for the tasks. */
        public Builder resource(String name, byte[] bytes) {
            resources.put(name, bytes);
            return this;
        }

        /**
         * Adds a file or a folder that tasks read by {@code JobSpace.current().input(name)}. It may have gigabytes: it travels once to the space's hosts, unless they have it already, and once to each worker that
         * needs it. It is read when the first task is submitted, and not to be changed before that returns.
         *
         * @throws IllegalArgumentException if there is no such file, or a file can't have that name
         */
        public Builder input(String name, Path path) {
            if (!Files.isReadable(path)) {
                throw new IllegalArgumentException("input " + name + " can't be read: " + path);
            }
            inputs.put(InputEntry.requireName(name), path);
            return this;
        }

        /** Demands a sandbox at least this strong. */
        public Builder sandbox(SandboxDemand weakest) {
            sandbox = weakest;
            return this;
        }

        /** Sets how long the job's entries stay without their master. */
        public Builder lease(Duration duration) {
            lease = duration;
            return this;
        }

        /** Says what becomes of the lines that the tasks print and log. */
        public Builder output(TaskOutput wish) {
            output = wish;
            return this;
        }

        /** Among the jobs of one owner, a worker serves that with the higher priority first. Without it: 0. */
        public Builder priority(int higherFirst) {
            priority = higherFirst;
            return this;
        }

        /**
         * Has the master grant each task to the worker that will bring its result first, by what workers offer, instead of letting them help
         * themselves. All options below do that, too.
         */
        public Builder pickWorkers() {
            picksWorkers = true;
            return this;
        }

        /** Demands workers that were started with these labels, such as {@code gpu}. */
        public Builder needs(String... wanted) {
            labels.addAll(JobNeeds.labels(List.of(wanted)));
            return this;
        }

        /** Demands workers whose policy gives a task a heap of at least that size, such as {@code 4g}. */
        public Builder memory(String size) {
            memoryBytes = Sizes.parse(size);
            return this;
        }

        /** Lets each task count for so many of a worker's slots: for tasks that compute on several threads. */
        public Builder slots(int each) {
            slots = each;
            return this;
        }

        /**
         * Believes a result only when workers of so many different owners have given the same canonical bytes. For tasks whose result depends on
         * nothing but what they have captured.
         */
        public Builder quorum(int owners) {
            quorum = owners;
            return this;
        }

        /** The same, with a function that says whether two results agree; it runs in this program. What it throws fails the task. */
        @SuppressWarnings("unchecked")
        public <T> Builder quorum(int owners, BiPredicate<T, T> agree) {
            same = (BiPredicate<@Nullable Object, @Nullable Object>) Objects.requireNonNull(agree);
            return quorum(owners);
        }

        /** Has a quorum check each task. Without it, some results of an owner are believed unchecked after a hundred have agreed. */
        public Builder checkAll() {
            checksAll = true;
            return this;
        }

        /** Runs a task that has thrown or died up to so many more times, at another worker if there is one. */
        public Builder retries(int most) {
            retries = most;
            return this;
        }

        /** Stops and fails a task that hasn't ended so long after its submission. */
        public Builder deadline(Duration afterSubmission) {
            deadline = afterSubmission;
            return this;
        }

        /** Lets idle workers run a second copy of a task that is slow; the first result counts. For tasks that may run twice at a time. */
        public Builder secondCopies() {
            secondCopies = true;
            return this;
        }

        /** The options. */
        public JobOptions build() {
            var needs = new JobNeeds(labels, memoryBytes, slots, quorum);
            var scheduling =
                    new Scheduling(priority, needs, same, checksAll, retries, deadline, secondCopies, picksWorkers);
            return new JobOptions(resources, sandbox, lease, inputs, output, scheduling);
        }
    }
}
