package org.gridspace.local.inprocess;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.gridspace.weaving.GridspaceClassDetector;

/**
 * Tells the classes of a program from those of its libraries, as a sandbox process does when it looks for lost changes.
 * It leaves out Gridspace's own objects, through which an in-process task reaches the grid itself. Thread-safe.
 */
final class ProgramScope implements GraphSnapshot.Scope {
    private final Set<String> packages = ConcurrentHashMap.newKeySet();
    private final Predicate<Class<?>> program = TaskCodeClasses.program(packages);

    void add(TaskCodeClasses code) {
        packages.addAll(code.programPackages());
    }

    @Override
    public boolean includes(Object object) {
        Class<?> type = object.getClass();
        return !GridspaceClassDetector.has(type.getName()) || !isLibrary(type);
    }

    @Override
    public boolean isLibrary(Class<?> type) {
        return !program.test(type.isHidden() ? type.getNestHost() : type);
    }
}
