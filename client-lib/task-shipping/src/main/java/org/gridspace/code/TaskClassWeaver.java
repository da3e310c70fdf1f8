package org.gridspace.code;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.task.SharedObject;
import org.gridspace.weaving.ClassLookup;
import org.gridspace.weaving.SharedMemoryWeaver;
import org.gridspace.weaving.UnwovenCodeDetector;

/**
 * Checks in advance that a worker will be able to rewrite (weave) the classes of a task that uses shared objects.
 * Thread-safe.
 */
final class TaskClassWeaver {
    private static final String SHARED_OBJECT = SharedObject.class.getName().replace('.', '/');

    /**
     * Returns whether a program's tasks use shared objects. If so, its classes are woven when the worker loads them,
     * and this method reports the warnings and errors in advance.
     *
     * @param reachable the program's classes that tasks may reach
     * @param classes the task's classes as loaded in this process
     * @throws IllegalArgumentException if the program's objects cannot be shared; the message says what to do instead
     */
    boolean isShared(Collection<ParsedClass> reachable, TaskClasses classes) {
        if (reachable.stream().noneMatch(each -> SHARED_OBJECT.equals(each.node().superName))) {
            return false;
        }
        boolean areWarningsLogged = areWarningsLogged(classes);
        var refusals = new TreeSet<String>();
        classes.capturingClasses()
                .forEach(each -> UnwovenCodeDetector.refusalFor(each).ifPresent(refusals::add));
        Map<ClassLoader, SharedMemoryWeaver> weavers = new HashMap<>();
        for (ParsedClass each : reachable) {
            ClassFile file = GeneratedClasses.find(each.name(), each.loader());
            if (file != null) {
                SharedMemoryWeaver.Result result = weavers.computeIfAbsent(
                                each.loader(), loader -> new SharedMemoryWeaver(ClassLookup.of(loader)))
                        .weave(file.bytes());
                refusals.addAll(result.refusals());
                if (!areWarningsLogged) {
                    result.warnings().forEach(DifferenceWarnings::report);
                }
            }
        }
        requireNone(refusals);
        return true;
    }

    /** Returns whether the classes were woven at load time, in which case their warnings are already in the log. */
    private boolean areWarningsLogged(TaskClasses classes) {
        return Stream.concat(classes.capturingClasses().stream(), classes.needed().stream())
                .anyMatch(UnwovenCodeDetector::isWovenWhenLoaded);
    }

    private static void requireNone(Collection<String> refusals) {
        if (!refusals.isEmpty()) {
            throw new IllegalArgumentException("the task's classes cannot share their objects with other processes:\n"
                    + String.join("\n", refusals));
        }
    }
}
