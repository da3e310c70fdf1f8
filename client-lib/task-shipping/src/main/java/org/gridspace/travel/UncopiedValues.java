package org.gridspace.travel;

import java.io.Serializable;
import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.TaskHeaps;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the subtasks and results that need no copy inside one process. Such a value can always be serialized, which
 * runs none of the job's code, and its copy would behave like the original at any later time. Stateless.
 */
public final class UncopiedValues {
    /** Keeps a lambda below the size limit of a subtask, however many strings it captures. */
    private static final int MAX_STRING_LENGTH = 4_096;

    private static final Set<Class<?>> BOXES = Set.of(
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class);

    private UncopiedValues() {}

    /** Returns whether a subtask is a lambda that captures only values which {@link #includes} accepts. */
    public static boolean includesSubtask(Object subtask) {
        return subtask.getClass().isHidden() && allFieldsMatch(subtask, UncopiedValues::includes);
    }

    /** Returns whether a value is null, a box, a short string, an enum constant, or shared between processes already. */
    public static boolean includes(@Nullable Object value) {
        if (value instanceof String text) {
            return text.length() <= MAX_STRING_LENGTH;
        }
        return value == null
                || BOXES.contains(value.getClass())
                || value instanceof Enum
                || GraphSnapshot.isShared(value) && (TaskHeaps.isPublished(value) || isHandle(value));
    }

    /** Returns whether a synchronizer, such as an atomic value, only refers to published objects. */
    private static boolean isHandle(Object shared) {
        return shared instanceof Serializable
                && !(shared instanceof HeapObject)
                && allFieldsMatch(shared, TaskHeaps::isPublished);
    }

    private static boolean allFieldsMatch(Object holder, Predicate<@Nullable Object> test) {
        for (FieldReader field : FieldReader.instanceFields(holder.getClass())) {
            if (!field.isFinal() || !test.test(field.get(holder))) {
                return false;
            }
        }
        return true;
    }
}
