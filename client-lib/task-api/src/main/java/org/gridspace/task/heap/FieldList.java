package org.gridspace.task.heap;

import java.util.List;
import org.gridspace.vocabulary.heap.SharedClassDescriptor;

/** The shared fields of a class, in the order in which the bytecode rewriter (weaver) numbers them. Immutable. */
final class FieldList {
    private static final ClassValue<FieldList[]> LISTS = new ClassValue<>() {
        @Override
        protected FieldList[] computeValue(Class<?> type) {
            return new FieldList[1];
        }
    };

    private final List<String> lines;
    private final String type;

    private FieldList(String className, List<String> lines) {
        this.lines = lines;
        type = SharedClassDescriptor.of(className, lines);
    }

    /** Returns the field list of an object's class. */
    static FieldList of(HeapObject object) {
        FieldList[] place = LISTS.get(object.getClass());
        FieldList list = place[0];
        if (list == null) {
            list = new FieldList(
                    object.getClass().getName(),
                    object.fields().sharedFields().lines().toList());
            place[0] = list;
        }
        return list;
    }

    /** Returns the type string that identifies the class and its fields to other processes. */
    String type() {
        return type;
    }

    /**
     * Checks that another process has the same version of the class. A different version would store values in the
     * wrong fields.
     *
     * @throws IllegalArgumentException if the versions differ
     */
    void requireSameFields(String remoteType) {
        if (!remoteType.equals(type)) {
            throw new IllegalArgumentException(
                    "the shared class " + SharedClassDescriptor.className(type)
                            + " has different fields in the program that shared the object; run all programs"
                            + " with the same version of the class, use a different name, or discard the object with grid.removeShared");
        }
    }

    int size() {
        return lines.size();
    }

    /** Returns the name of a field for use in messages. */
    String name(int field) {
        String line = lines.get(field);
        return line.substring(0, line.indexOf(' '));
    }
}
