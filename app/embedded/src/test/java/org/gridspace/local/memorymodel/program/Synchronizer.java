package org.gridspace.local.memorymodel.program;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Describes one synchronizer of a program.
 *
 * @param isNamed whether its state is in a named heap instead of the job's heap
 * @param parties the number of threads that meet at a barrier
 * @param action the location that a barrier's action increments; null if there is no action
 */
public record Synchronizer(
        int id,
        Kind kind,
        boolean isMutex,
        boolean isNamed,
        int parties,
        @Nullable Location action) implements Serializable {
    @Override
    public String toString() {
        return (isNamed ? "named " : "") + kind + "#" + id + (action == null ? "" : " that increments " + action);
    }
}
