package org.gridspace.grid.state;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.cache.CacheSettings;
import org.gridspace.job.JobTrust;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.gridspace.travel.TaskDataKey;
import org.jspecify.annotations.Nullable;

/**
 * The {@code JobOptions} of a job, without those for its progress bar, in types that are not part of the API. Immutable.
 *
 * @param sendsOutput whether workers send the output of tasks to the master
 * @param showsOutput whether the master also prints it
 */
public record JobSettings(
        Map<String, byte[]> resources,
        SandboxDemand sandbox,
        Duration lease,
        Map<String, Path> inputs,
        boolean sendsOutput,
        boolean showsOutput,
        Scheduling scheduling,
        JobTrust trust,
        boolean failOnWarnings,
        Map<Class<?>, Class<?>> kryoSerializers,
        @Nullable CacheSettings cache) {
    /** Returns a new map with the resources and the file that tells tasks about a quorum. */
    public Map<String, byte[]> files() {
        var files = new HashMap<>(resources);
        if (scheduling.needs().quorum() > 1) {
            files.put(TaskDataKey.QUORUM_FILE, new byte[0]);
        }
        return files;
    }

    /** Returns the value of a system property that is true or false. */
    public static boolean flag(String property, boolean ifUnset) {
        return Boolean.parseBoolean(System.getProperty(property, String.valueOf(ifUnset)));
    }
}
