package org.gridspace.grid.result;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.code.ClassShippingRules;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;

/**
 * Provides the allow-list of the classes that may be deserialized from the data that untrusted workers send to one job.
 * Thread-safe.
 */
public final class JobAllowLists {
    private final Set<String> named;
    private final ClassPatterns accepted;

    /** The tasks of one job can come from several programs, which have their own class loaders. */
    private final Map<Class<?>, ResultAllowList> byProgram = new ConcurrentHashMap<>();

    /**
     * Creates the lists of a job.
     *
     * @param named the binary names of the classes that the tasks name or hold; a thread-safe set that may grow
     * @param accepted the patterns of {@code acceptResults}
     */
    public JobAllowLists(Set<String> named, List<String> accepted) {
        this.named = named;
        this.accepted = ClassPatterns.of(accepted);
    }

    public ResultAllowList of(TaskFuture<?> task) {
        return byProgram.computeIfAbsent(task.program(), program -> {
            var hooks = new DeserializationHookPolicy(type -> ClassShippingRules.isProgram(type, program), accepted);
            return new ResultAllowList(hooks, named, task.loader());
        });
    }
}
