package org.gridspace.code;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.graph.FieldReader;

/**
 * The objects of a task whose fields may be the program's variables: the task, the functions that it wraps or has
 * captured, and the objects that enclose them. Treated as immutable.
 *
 * @param children the subtrees, by the field that holds each
 */
record FunctionTree(Object object, Map<FieldReader, FunctionTree> children) {
    /** The variable that refers to any further functions is watched as a whole. */
    private static final int MAX_OBJECTS = 64;

    static FunctionTree of(Object task) {
        return of(task, new ArrayList<>());
    }

    private static FunctionTree of(Object object, List<Object> visited) {
        visited.add(object);
        Map<FieldReader, FunctionTree> children = new LinkedHashMap<>();
        for (FieldReader field : FieldReader.instanceFields(object.getClass())) {
            Object value = ImmutableValues.holdsOnlyConstants(field.field()) ? null : field.get(object);
            if (value != null
                    && belongs(object, field, value)
                    && visited.size() < MAX_OBJECTS
                    && isNew(value, visited)) {
                children.put(field, of(value, visited));
            }
        }
        return new FunctionTree(object, children);
    }

    private static boolean belongs(Object holder, FieldReader field, Object value) {
        if (value instanceof Thread || value instanceof Collection || value instanceof Enum) {
            return false;
        }
        return ProgramClassFinder.isFunction(value)
                || isEnclosing(field)
                || holder.getClass().isHidden()
                        && field.name().equals("arg$1")
                        && field.field().getType().getNestHost()
                                == holder.getClass().getNestHost();
    }

    /** Returns whether a field holds the enclosing instance of an inner class. */
    static boolean isEnclosing(FieldReader field) {
        return field.name().startsWith("this$");
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isNew(Object value, List<Object> visited) {
        for (Object each : visited) {
            if (each == value) {
                return false;
            }
        }
        return true;
    }

    Class<?> type() {
        return object.getClass();
    }

    /** Returns a key that is equal for trees with the same classes in the same fields. It refers to no object. */
    List<Object> shape() {
        List<Object> shape = new ArrayList<>();
        addShape(shape);
        return shape;
    }

    private void addShape(List<Object> shape) {
        shape.add(type());
        shape.add(children.size());
        for (Map.Entry<FieldReader, FunctionTree> child : children.entrySet()) {
            shape.add(child.getKey());
            child.getValue().addShape(shape);
        }
    }
}
