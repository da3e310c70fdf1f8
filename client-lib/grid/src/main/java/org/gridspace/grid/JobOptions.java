package org.gridspace.grid;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.gridspace.job.InputEntry;
import org.gridspace.job.SandboxDemand;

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
 */
public record JobOptions(
        Map<String, byte[]> resources,
        SandboxDemand sandbox,
        Duration lease,
        Map<String, Path> inputs,
        TaskOutput output) {
    private static final JobOptions STANDARD = builder().build();

    /** Checks the lease. */
    public JobOptions {
        resources = Map.copyOf(resources);
        inputs = Map.copyOf(inputs);
        if (lease.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new IllegalArgumentException("a job's lease is 1 second or more, not " + lease);
        }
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

        /** The options. */
        public JobOptions build() {
            return new JobOptions(resources, sandbox, lease, inputs, output);
        }
    }
}
