package org.gridspace.graph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the objects in an untrusted Java serialization stream in the same way as {@link UntrustedGraphReader} checks
 * an object graph. Such a stream does not show which objects become keys of a collection, so every library object is
 * inspected as if it were a key. Confined to one thread.
 */
public final class SerialObjectInspector {
    private final UntrustedClassChecker checker;
    private final ReadBudget budget;
    private final UntrustedKeyChecker keys;
    private final Set<Object> complete = Collections.newSetFromMap(new IdentityHashMap<>());

    /** For each container that is still being read, the complete containers that refer to it. */
    private final Map<Object, List<Object>> holders = new IdentityHashMap<>();

    /** Creates an inspector for a stream of {@code length} bytes. */
    public SerialObjectInspector(AllowedClasses allowed, int length) {
        checker = new UntrustedClassChecker(allowed);
        budget = new ReadBudget(length, allowed);
        keys = new UntrustedKeyChecker(allowed, budget);
    }

    /**
     * Checks that Java serialization can create an allowed class outside the JDK without harm. That includes what the
     * class inherits, because a stream need not list the superclasses.
     */
    public static void checkClass(AllowedClasses allowed, Class<?> type) throws RefusedClassException {
        new UntrustedClassChecker(allowed).checkSerializable(type);
    }

    /** Checks an object that has just been completed, before its holder gets it. */
    public void inspect(Object read) throws RefusedClassException {
        Class<?> type = read.getClass();
        budget.begin(type);
        if (isContainer(read)) {
            inspectContainer(read);
        } else if (!type.isArray() && checker.isLibrary(type)) {
            keys.inspect(read);
        }
    }

    /** The cost of hashing a container is known only when the containers in it are complete. */
    private void inspectContainer(Object read) throws RefusedClassException {
        complete.add(read);
        if (!(read instanceof Object[])) {
            for (Object part : UntrustedKeyChecker.parts(read, null)) {
                budget.visit(1);
                if (isContainer(part) && !complete.contains(part)) {
                    holders.putIfAbsent(part, new ArrayList<>(1));
                    holders.get(part).add(read);
                }
            }
        }
        for (Object holder : holders.getOrDefault(read, List.of())) {
            keys.inspect(holder);
        }
    }

    private static boolean isContainer(@Nullable Object object) {
        return object instanceof Object[]
                || (object instanceof Collection || object instanceof Map || object instanceof Map.Entry)
                        && ClassLayout.isJdk(object.getClass());
    }
}
