package org.gridspace.code;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import org.gridspace.travel.batch.MapBatch;

/** Describes tasks in error messages. Stateless. */
final class TaskDescriber {
    private TaskDescriber() {}

    /** Returns a description of the task that can start a sentence. */
    static String of(Object task) {
        if (task instanceof MapBatch) {
            return "an element or the function of " + of(MapBatch.functionOf(task));
        } else if (!task.getClass().isHidden()) {
            return "task " + task.getClass().getName();
        }
        try {
            Method writeReplace = task.getClass().getDeclaredMethod("writeReplace");
            writeReplace.setAccessible(true);
            return writeReplace.invoke(task) instanceof SerializedLambda lambda
                    ? "the task, " + of(lambda) + ","
                    : "task";
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            return "task"; // The lambda is not serializable, or its module is not open.
        }
    }

    private static String of(SerializedLambda lambda) {
        String method = lambda.getImplMethodName();
        if (!method.startsWith("lambda$")) {
            return "the method reference " + lambda.getImplClass().replace('/', '.') + "::" + method;
        }
        String[] parts = method.split("\\$", -1); // lambda$enclosingMethod$hash$number
        return "the lambda in " + lambda.getCapturingClass().replace('/', '.')
                + (parts.length > 2 ? "." + parts[1] : "");
    }
}
