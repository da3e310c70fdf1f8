package org.gridspace.code;

import java.util.HashSet;
import java.util.Set;
import org.gridspace.code.ClassReferences.Member;

/**
 * The classes in a serialized task that a sandbox doesn't have of its own. Immutable.
 *
 * @param needed of objects and class literals, with their serializable superclasses
 * @param homes those whose code only made the task's lambdas
 * @param copied those of objects that travel field by field, also among the needed ones
 * @param lambdas the methods that the lambdas run
 */
public record TaskClasses(Set<Class<?>> needed, Set<Class<?>> homes, Set<Class<?>> copied, Set<Member> lambdas) {
    public static final TaskClasses NONE = new TaskClasses(Set.of(), Set.of(), Set.of(), Set.of());

    public TaskClasses {
        needed = Set.copyOf(needed);
        homes = Set.copyOf(homes);
        copied = Set.copyOf(copied);
        lambdas = Set.copyOf(lambdas);
    }

    /** These and others. */
    public TaskClasses and(TaskClasses others) {
        if (others.needed.isEmpty() && others.homes.isEmpty()) {
            return this;
        }
        Set<Class<?>> allNeeded = union(needed, others.needed);
        Set<Class<?>> onlyHomes = union(homes, others.homes);
        onlyHomes.removeAll(allNeeded);
        return new TaskClasses(allNeeded, onlyHomes, union(copied, others.copied), union(lambdas, others.lambdas));
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        Set<T> all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }
}
