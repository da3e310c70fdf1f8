package org.gridspace.code;

import java.util.Set;
import org.gridspace.graph.ClassCache;
import org.gridspace.travel.EnvironmentStamp;
import org.gridspace.travel.ProgramEnvironment;
import org.jspecify.annotations.Nullable;

/**
 * Captures the process-wide settings, such as system properties and the time zone, that are sent with all tasks that
 * consist of the same classes. The captured settings are reused until one of them changes. Thread-safe.
 */
final class TaskEnvironment {
    /** Whether a program's class path declares a security provider. */
    private static final ClassValue<Boolean> PROVIDERS = new ClassCache<>(program -> {
        ClassLoader loader = program.getClassLoader();
        return loader != null && loader.getResource("META-INF/services/java.security.Provider") != null;
    });

    private final Set<String> strings;
    private volatile @Nullable Snapshot last;

    /**
     * The settings at one time.
     *
     * @param stamp tells whether the settings have changed since
     * @param listed the properties that the job sends to every worker
     * @param encoded the settings that are sent with the task
     */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Snapshot(EnvironmentStamp stamp, Set<String> listed, PropertySelection properties, byte[] encoded) {}

    /** @param strings the string constants in the tasks' code */
    TaskEnvironment(Set<String> strings) {
        this.strings = strings;
    }

    /** Returns the current settings. See {@link PropertySelection#select} for the parameters. */
    Snapshot current(Class<?> program, Set<String> listed, boolean areWorkersLocal) {

        Snapshot known = last;
        if (known == null || !known.stamp().isCurrent() || !known.listed().equals(listed)) {
            boolean hasProviders = PROVIDERS.get(program);
            var stamp = new EnvironmentStamp(hasProviders);
            var properties = PropertySelection.select(strings, listed, areWorkersLocal);
            byte[] encoded = ProgramEnvironment.capture(
                    hasProviders, properties.open(), properties.withheld().keySet());
            known = new Snapshot(stamp, listed, properties, encoded);
            last = known;
        }
        return known;
    }
}
