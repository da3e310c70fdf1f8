package org.gridspace.local.memorymodel.interpreter;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.local.memorymodel.program.Location.Part;
import org.gridspace.task.SharedObject;

/** Holds the numbers that a program reads and writes. It has no synchronization of its own. */
final class Store extends SharedObject {
    private final List<Long> list = new ArrayList<>();
    private final long[] elements = new long[2];
    private final long[][] nested = new long[2][2];
    private final long[] held = new long[1];
    private long field;
    private long otherField;
    private String string = "0";
    private Box box = new Box(0);
    private long[] replaced = {0};

    private static final class Box extends SharedObject {
        private final long value;

        Box(long value) {
            this.value = value;
        }
    }

    /** Returns the array that a thread keeps, and passes to the other methods. */
    long[] held() {
        return held;
    }

    long get(Part part, long[] kept) {
        return switch (part) {
            case FIELD -> field;
            case OTHER_FIELD -> otherField;
            case STRING -> Long.parseLong(string);
            case LIST -> list.stream().mapToLong(Long::longValue).sum();
            case ELEMENT -> elements[0];
            case ADJACENT_ELEMENT -> elements[1];
            case NESTED_ELEMENT -> nested[1][1];
            case HELD_ELEMENT -> kept[0];
            case NEW_OBJECT -> box.value;
            case NEW_ARRAY -> replaced[0];
            case ATOMIC -> throw new IllegalArgumentException("an atomic number is no field");
        };
    }

    void set(Part part, long[] kept, long value) {
        switch (part) {
            case FIELD -> field = value;
            case OTHER_FIELD -> otherField = value;
            case STRING -> string = Long.toString(value);
            case LIST -> {
                list.clear();
                list.add(value);
            }
            case ELEMENT -> elements[0] = value;
            case ADJACENT_ELEMENT -> elements[1] = value;
            case NESTED_ELEMENT -> nested[1][1] = value;
            case HELD_ELEMENT -> kept[0] = value;
            case NEW_OBJECT -> box = new Box(value);
            case NEW_ARRAY -> replaced = new long[] {value};
            case ATOMIC -> throw new IllegalArgumentException("an atomic number is no field");
        }
    }

    void add(Part part, long[] kept, long value) {
        if (part == Part.LIST) {
            list.add(value);
        } else {
            set(part, kept, get(part, kept) + value);
        }
    }
}
