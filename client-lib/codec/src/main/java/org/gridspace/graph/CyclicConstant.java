package org.gridspace.graph;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Serialized in place of a library's constant whose parts refer back to it. The copy of such a constant would be complete
 * only at the end of the graph, too late to use the reader's own instance instead, so it is a graph of its own.
 */
final class CyclicConstant extends StandIn {
    private static final int MAX_SEARCHED = 100_000;

    /** Is written as the name of the constant, and so arrives as the reader's instance. */
    private final Object own;

    private final byte[] graph;

    private CyclicConstant(Field field, byte[] graph) {
        this.own = new Constants.Constant(field);
        this.graph = graph;
    }

    /** Returns the stand-in for an object, or the object itself if it is no such constant of its own class. */
    static Object of(Object object) {
        Field field = Constants.fieldOf(object, object.getClass());
        try {
            return field != null && reachesItself(object)
                    ? new CyclicConstant(field, ObjectGraph.write(object, WriteHooks.PLAIN))
                    : object;
        } catch (IOException e) {
            return object; // the usual rules decide about what cannot be copied
        }
    }

    private static boolean reachesItself(Object constant) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> pending = new ArrayDeque<>(List.of(constant));
        while (!pending.isEmpty() && seen.size() < MAX_SEARCHED) {
            Object next = pending.remove();
            for (Object part :
                    next instanceof Object[] all ? Arrays.asList(all) : UnsafeFieldAccessor.references(next)) {
                if (part == constant) {
                    return true;
                } else if (part != null
                        && !GraphSnapshot.isConstant(part)
                        && !StandInSelector.hasOwnStandIn(part.getClass())
                        && seen.add(part)) {
                    pending.add(part);
                }
            }
        }
        return false;
    }

    @Override
    Object original() throws IOException {
        return original(ClassLoader.getSystemClassLoader());
    }

    @Override
    Object original(ClassLoader program) throws IOException {

        Object copy;
        try {
            copy = ObjectGraph.read(graph, program, ReadHooks.TRUSTING);
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
        if (copy == null || new StateComparison(StateComparison.Tolerance.UNSET_CACHES).isSame(own, copy)) {
            return own;
        }
        DifferenceWarnings.report(
                "A constant of " + copy.getClass().getName()
                        + " arrives as a copy, which is not == to the instance of the receiving process, because the two differ in their state. Send the data that it holds instead");
        return copy;
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        throw RefusedClassException.notAllowed(CyclicConstant.class); // no honest untrusted writer sends one
    }
}
