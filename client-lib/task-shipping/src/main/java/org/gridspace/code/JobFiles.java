package org.gridspace.code;

import java.util.Map;
import java.util.Set;

/** Supplies the files that a job adds to the jar of each task. */
public interface JobFiles {
    /** Returns the names of the system properties that the job sends to every worker. */
    default Set<String> listedProperties() {
        return Set.of();
    }

    /**
     * Returns the job's resources and the list of the program's class path, by name. Returns the same map instance as
     * long as the content is the same.
     *
     * @param properties the program's system properties, of which trusted workers must get the withheld ones through
     *     these files
     */
    Map<String, byte[]> files(PropertySelection properties);
}
