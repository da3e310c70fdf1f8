package org.gridspace.code;

import java.util.HashSet;
import java.util.Set;
import org.gridspace.code.ClassReferences.Member;

/**
 * The classes in a serialized task that the sandbox does not provide itself. Immutable.
 *
 * @param needed the classes of objects and class literals, with their serializable superclasses
 * @param capturingClasses the classes that are present only because they declare the task's lambdas
 * @param lambdas the methods that implement the lambdas
 * @param enclosing those of the needed classes whose instances the task has reached as the {@code this} of a lambda
 */
public record TaskClasses(
        Set<Class<?>> needed, Set<Class<?>> capturingClasses, Set<Member> lambdas, Set<Class<?>> enclosing) {
    public static final TaskClasses NONE = new TaskClasses(Set.of(), Set.of(), Set.of());

    public TaskClasses {
        needed = Set.copyOf(needed);
        capturingClasses = Set.copyOf(capturingClasses);
        lambdas = Set.copyOf(lambdas);
        enclosing = Set.copyOf(enclosing);
    }

    public TaskClasses(Set<Class<?>> needed, Set<Class<?>> capturingClasses, Set<Member> lambdas) {
        this(needed, capturingClasses, lambdas, Set.of());
    }

    /** Returns the union of these classes and the given ones. */
    public TaskClasses and(TaskClasses others) {
        if (includes(others)) {
            return this;
        }
        Set<Class<?>> allNeeded = union(needed, others.needed);
        Set<Class<?>> onlyCapturing = union(capturingClasses, others.capturingClasses);
        onlyCapturing.removeAll(allNeeded);
        Set<Class<?>> onlyEnclosing = union(enclosing, others.enclosing);
        onlyEnclosing.removeIf(type -> hasOtherInstances(type) || others.hasOtherInstances(type));
        return new TaskClasses(allNeeded, onlyCapturing, union(lambdas, others.lambdas), onlyEnclosing);
    }

    private boolean includes(TaskClasses others) {
        return needed.containsAll(others.needed)
                && lambdas.containsAll(others.lambdas)
                && others.capturingClasses.stream()
                        .allMatch(type -> capturingClasses.contains(type) || needed.contains(type))
                && enclosing.stream().noneMatch(others::hasOtherInstances);
    }

    private boolean hasOtherInstances(Class<?> type) {
        return needed.contains(type) && !enclosing.contains(type);
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        Set<T> all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }
}
