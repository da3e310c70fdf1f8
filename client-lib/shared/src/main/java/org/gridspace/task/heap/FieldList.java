package org.gridspace.task.heap;

import java.util.List;
import org.gridspace.vocabulary.heap.SharedType;

/** The fields of a shared class, as weaving numbers them. Immutable. */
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
        type = SharedType.of(className, lines);
    }

    /** Those of an object's class. */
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

    /** What other processes are told of the class. */
    String type() {
        return type;
    }

    /**
     * Compares the class with what another process has told of it: one of another version would put values into wrong fields.
     *
     * @throws IllegalArgumentException if they differ; the message says what to do
     */
    void compare(String told) {
        if (!told.equals(type)) {
            throw new IllegalArgumentException(
                    "the shared class " + SharedType.className(type)
                            + " has other fields in the program that shares the object: run all programs with the same version of the class, or under another name");
        }
    }

    int size() {
        return lines.size();
    }

    /** What a field is called, for people. */
    String name(int field) {
        String line = lines.get(field);
        return line.substring(0, line.indexOf(' '));
    }
}
