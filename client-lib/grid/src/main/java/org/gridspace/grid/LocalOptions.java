package org.gridspace.grid;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.disk.ControlGroup;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * What the workers of {@link Grid#local(LocalOptions)} are like, and what tasks may do there. Immutable.
 *
 * {@snippet :
 * var options = LocalOptions.builder()
 *         .workers(2)
 *         .memory("1g")
 *         .time(Duration.ofHours(2))
 *         .network("api.example.org:443")
 *         .build();
 * try (Grid grid = Grid.local(options)) { … }
 * }
 *
 * @param workers how many worker processes, each of which runs one task at a time
 * @param memoryBytes the most heap that one task may have
 * @param time the longest that one task may take; null for no limit
 * @param network the hosts and ports that tasks may connect to
 * @param policy a policy file that says what tasks may do, in place of the three before it; null for none
 */
public record LocalOptions(
        int workers,
        long memoryBytes,
        @Nullable Duration time,
        List<HostPort> network,
        @Nullable Path policy) {
    private static final long LEAST_MEMORY = 16L << 20;
    private static final Duration LEAST_TIME = Duration.ofMillis(10);

    /** Checks the amounts. */
    public LocalOptions {
        network = List.copyOf(network);
        if (workers < 1) {
            throw new IllegalArgumentException("a grid has 1 or more workers, not " + workers);
        }
        if (memoryBytes < LEAST_MEMORY) {
            throw new IllegalArgumentException("a task needs 16m of memory or more, not " + memoryBytes + " bytes");
        }
        if (time != null && time.compareTo(LEAST_TIME) < 0) {
            throw new IllegalArgumentException("a task needs 10 ms or more, not " + time);
        }
    }

    /** A worker for each processor, whose tasks have as much heap as this program may have, no limit of time, and no network. */
    public static LocalOptions standard() {
        return builder().build();
    }

    /** Begins with the standard options. */
    public static Builder builder() {
        return new Builder();
    }

    /** Gathers options. Confined to one thread. */
    public static final class Builder {

        private final List<HostPort> network = new ArrayList<>();
        private int workers = ControlGroup.availableProcessors();
        private @Nullable Long memoryBytes;
        private @Nullable Duration time;
        private @Nullable Path policy;

        private Builder() {}

        /** Sets how many tasks run at a time, each in a process of its own. */
        public Builder workers(int number) {
            workers = number;
            return this;
        }

        /**
         * Sets the most heap that one task may have; without it, as much as this program may have itself.
         *
         * @param size as Java's {@code -Xmx} takes it: {@code 512m}, {@code 1g}
         */
        public Builder memory(String size) {
            memoryBytes = Sizes.parse(size);
            return this;
        }

        /** Sets the longest that one task may take; without it, there's no limit. */
        public Builder time(Duration longest) {
            time = longest;
            return this;
        }

        /**
         * Lets tasks connect to a host; without it, they have no network.
         *
         * @param hostAndPort such as {@code api.example.org:443}
         */
        public Builder network(String hostAndPort) {
            HostPort place = HostPort.parse(hostAndPort);
            if (place.port() == 0) {
                throw new IllegalArgumentException("0 is no port to connect to: " + hostAndPort);
            }
            network.add(place);
            return this;
        }

        /** Has a policy file say what tasks may do. It names limits and hosts itself, so these can't be set here as well. */
        public Builder policy(Path file) {
            policy = file;
            return this;
        }

        /**
         * The options.
         *
         * @throws IllegalArgumentException if one is out of its bounds, or there's a policy that should say it
         */
        public LocalOptions build() {
            if (policy != null && (memoryBytes != null || time != null || !network.isEmpty())) {
                throw new IllegalArgumentException(
                        "memory, time and network stand in the policy file, if there is one: " + policy);
            }
            long most = memoryBytes == null
                    ? Math.max(LEAST_MEMORY, Runtime.getRuntime().maxMemory())
                    : memoryBytes;
            return new LocalOptions(workers, most, time, network, policy);
        }
    }
}
