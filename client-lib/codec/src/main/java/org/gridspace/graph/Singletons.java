package org.gridspace.graph;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes immutable objects, such as {@code List.of()}, that always deserialize to the same instance within a
 * process. They keep their identity even if they are written to several graphs. Stateless.
 */
final class Singletons {
    private static final Object[] OF_JDK = {
        List.of(),
        Stream.empty().toList(),
        Set.of(),
        Map.of(),
        Collections.emptyList(),
        Collections.emptySet(),
        Collections.emptyMap(),
        Optional.empty(),
        OptionalInt.empty(),
        OptionalLong.empty(),
        OptionalDouble.empty()
    };

    private Singletons() {}

    /** Returns whether a class with the given number of instance fields can have such an instance. */
    static boolean mayInclude(Class<?> type, int fields) {
        for (Object each : OF_JDK) {
            if (each.getClass() == type) {
                return true;
            }
        }
        return fields == 0 && LambdaInspector.isLambda(type);
    }

    /**
     * Returns whether an object of a class that {@link #mayInclude} accepts is a singleton. A library's lambda is not,
     * because one graph may name it as a constant while another recreates it.
     */
    @SuppressWarnings("ReferenceEquality")
    static boolean includes(Object object, GraphSnapshot.Scope scope) {
        for (Object each : OF_JDK) {
            if (each == object) {
                return true;
            }
        }
        Class<?> type = object.getClass();
        return LambdaInspector.isLambda(type) && !ClassLayout.isJdk(type) && !scope.isLibrary(type.getNestHost());
    }
}
