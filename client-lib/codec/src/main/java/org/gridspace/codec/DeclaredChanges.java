package org.gridspace.codec;

import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
            for (Class<?> c = type; c != null && !Reflection.isJdkClass(c); c = c.getSuperclass()) {
                removed.addAll(names(c, "org.gridspace.client.RemovedFields"));
                for (Field field : c.getDeclaredFields()) {
                    List<String> former = names(field, "org.gridspace.client.FormerName");
                    if (!former.isEmpty()) {
                        formerNames.putIfAbsent(field.getName(), former);
                    }
                }
            }
            return new DeclaredChanges(formerNames, removed);
        }
    };

    static DeclaredChanges of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /**
     * Finds the place for a stored field of a shared value, whose local class has no such field.
     *
     * @return the field's new name, or null if its value may be dropped
     * @throws InvalidClassException if the class does not declare the change
     */
    public static @Nullable String newName(Class<?> type, String stored) throws InvalidClassException {
        if (Reflection.isJdkClass(type)
                || AllowList.isGridspaceOrJini(type)
                || Reflection.declaredMethod(type, "readObject", ObjectInputStream.class)
                || of(type).removed.contains(stored)) {
            return null;
        }
        return of(type).formerNames.entrySet().stream()
                .filter(field -> field.getValue().contains(stored))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new InvalidClassException(DroppedValues.refusal(type, stored)));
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
