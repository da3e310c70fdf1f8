package org.gridspace.graph;

import java.lang.reflect.Field;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which classes an object graph from an untrusted writer may contain. No method initializes a class.
 * Implementations are thread-safe.
 */
public interface AllowedClasses extends ChangedFields {
    /** Returns the loader that resolves the classes in the graph. */
    ClassLoader loader();

    /** Returns whether instances of a class that is not an array may be created. */
    boolean allowsInstances(Class<?> type);

    /** Returns whether a class that is not an array may appear as a class literal or as the element type of an array. */
    boolean allowsLiteral(Class<?> type);

    /** Returns whether the deserialization methods that a class outside the JDK declares may run. */
    boolean allowsHooks(Class<?> type);

    /** Returns whether the user has accepted the class by name, which lifts every restriction on it. */
    boolean isAccepted(Class<?> type);

    /**
     * Looks for a lambda in the code of the class that is said to create it.
     *
     * @param owner the class of the method that the lambda calls
     * @param method the name and the descriptor of that method, separated by a space
     * @param captured the number of captured values
     * @return the descriptor with which the code instantiates the interface method, or null if the class creates no
     *     such lambda or its lambdas are not allowed
     */
    @Nullable
    String findLambda(Class<?> home, Class<?> functionalInterface, Class<?> owner, String method, int captured);

    /**
     * Returns the names of the fields that {@code hashCode}, {@code equals} and {@code compareTo} of a class outside the
     * JDK read, or null if they may read any field.
     */
    @Nullable
    Set<String> comparedFields(Class<?> type);

    /** Returns whether an instance field is private and no code other than a constructor assigns it. */
    boolean isAssignedOnlyByConstructors(Field field);
}
