package org.gridspace.code;

import java.util.Set;
import java.util.function.Supplier;

/**
 * A serialized task and its code, ready to be sent to a worker. Treated as immutable.
 *
 * @param bytes the serialized task; see {@link org.gridspace.travel.TaskEnvelope}
 * @param code the classes and resources that the task needs on the worker
 * @param java the oldest Java feature version that can load the program's own classes, or 0 if it is unknown
 * @param usesSharedObjects whether the task uses shared objects
 * @param usesSpaceState whether the task uses shared objects, locks or entries, which are lost with their space
 * @param libraryClasses the names of the library classes of which the task holds instances; these classes are allowed in
 *     its result, even from an untrusted worker
 * @param outline describes the task for a replay with other code
 */
public record PackedTask(
        byte[] bytes,
        CodeJar code,
        int java,
        boolean usesSharedObjects,
        boolean usesSpaceState,
        Set<String> libraryClasses,
        Supplier<TaskOutline> outline) {
    @Override
    public String toString() {
        return "PackedTask[" + bytes.length + " bytes, " + code + "]";
    }
}
