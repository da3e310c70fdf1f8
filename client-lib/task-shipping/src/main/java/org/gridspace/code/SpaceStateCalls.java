package org.gridspace.code;

import java.util.List;
import java.util.Set;

/** Recognizes the calls with which a task uses the shared objects, locks or entries of its space. Stateless. */
final class SpaceStateCalls {
    private static final String TASK_API = "org/gridspace/task/";

    /** The methods of {@code JobSpace} that a task can repeat from the start in an empty space. */
    private static final Set<String> STATELESS =
            Set.of("current", "jobId", "taskNumber", "submit", "input", "progress", "checkpoint", "restore");

    private static final List<String> SPACE_TYPES =
            List.of("L" + TASK_API + "JobSpace;", "L" + TASK_API + "JobOperations;", "Lnet/jini/space/JavaSpace");

    private SpaceStateCalls() {}

    /** Returns whether a call hands the space to code outside the task API, which may then use its state. */
    static boolean passesSpace(String owner, String descriptor) {
        String parameters = descriptor.substring(0, descriptor.indexOf(')') + 1);
        return !owner.startsWith(TASK_API) && SPACE_TYPES.stream().anyMatch(parameters::contains);
    }

    /** Returns whether a call creates a synchronizer without a name, which needs the job's heap once it is passed on. */
    static boolean createsSynchronizer(String owner, String method) {
        return owner.startsWith(TASK_API + "sync/") && method.equals("<init>");
    }

    /** @param owner the internal name of the class on which the method is called */
    static boolean includes(String owner, String method) {
        if (!owner.startsWith(TASK_API)) {
            return false;
        }
        String name = owner.substring(TASK_API.length());
        return name.startsWith("sync/")
                || name.equals("JobOperations")
                || name.equals("JobSpace") && !STATELESS.contains(method);
    }
}
