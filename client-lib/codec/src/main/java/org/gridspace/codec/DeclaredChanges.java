package org.gridspace.codec;

import java.io.InvalidClassException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds the renamed and removed fields that a class and its superclasses declare. The annotations are found by their names,
 * because their module depends on this one. Immutable.
 *
 * @param formerNames the earlier names of each renamed field
 */
public record DeclaredChanges(Map<String, List<String>> formerNames, Set<String> removed) {
    private static final ClassValue<DeclaredChanges> OF_CLASS = new ClassValue<>() {
        @Override
        protected DeclaredChanges computeValue(Class<?> type) {
            var formerNames = new HashMap<String, List<String>>();
            var removed = new HashSet<String>();
            var present = new HashSet<String>();
            for (Class<?> c = type; c != null && !Reflection.isJdkClass(c); c = c.getSuperclass()) {
                removed.addAll(names(c, "org.gridspace.client.RemovedFields"));
                for (Field field : c.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())) {
                        present.add(field.getName());
                    }
                    List<String> former = names(field, "org.gridspace.client.FormerName");
                    if (!former.isEmpty()) {
                        formerNames.putIfAbsent(field.getName(), former);
                    }
                }
            }
            formerNames.forEach((field, former) -> {
                if (former.stream().anyMatch(present::contains)) {
                    throw new IllegalArgumentException("the @FormerName of " + type.getName() + "." + field
                            + " is the name of a present field, so a stored value could belong to either. Give"
                            + " that field a new name");
                }
            });
            return new DeclaredChanges(formerNames, removed);
        }
    };

    /** @throws IllegalArgumentException if a former name is also the name of a present field */
    static DeclaredChanges of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /** Implements {@link org.gridspace.graph.ChangedFields} for shared values, with the rule for a take of an entry. */
    public static List<String> localNames(Class<?> type, List<String> stored, List<String> local)
            throws InvalidClassException {
        if (Reflection.isJdkClass(type) || AllowList.isGridspaceOrJini(type)) {
            return stored;
        }
        DeclaredChanges changes = of(type);
        if (local.containsAll(stored)) {
            return stored;
        }
        Map<String, Integer> indexes = changes.indexes(local, stored);
        var dropped = new DroppedValues(DroppedValues.Rule.REFUSE, type, CodecWarnings.NONE);
        dropped.add(
                type, stored.stream().filter(name -> !indexes.containsKey(name)).toList(), false);
        if (dropped.refusal() != null) {
            throw new InvalidClassException(dropped.refusal());
        }
        return stored.stream()
                .map(name ->
                        Optional.ofNullable(indexes.get(name)).map(local::get).orElse(name))
                .toList();
    }

    /** Returns the index of each local field by the name under which it is stored. */
    Map<String, Integer> indexes(List<String> local, List<String> stored) {
        var indexes = new HashMap<String, Integer>();
        for (int i = 0; i < local.size(); i++) {
            String name = local.get(i);
            int former = stored.contains(name) ? -1 : formerIndex(name, stored);
            indexes.putIfAbsent(former < 0 ? name : stored.get(former), i);
        }
        return indexes;
    }

    private static List<String> names(AnnotatedElement element, String annotation) {
        for (Annotation each : element.getDeclaredAnnotations()) {
            if (each.annotationType().getName().equals(annotation)) {
                try {
                    return List.of(
                            (String[]) each.annotationType().getMethod("value").invoke(each));
                } catch (ReflectiveOperationException e) {
                    throw new LinkageError("cannot read the annotation " + annotation, e);
                }
            }
        }
        return List.of();
    }

    /** Returns the index of the stored field that has an earlier name of a local field, or -1 if there is none. */
    int formerIndex(String field, List<String> stored) {
        return formerNames.getOrDefault(field, List.of()).stream()
                .mapToInt(stored::lastIndexOf)
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
    }
}
