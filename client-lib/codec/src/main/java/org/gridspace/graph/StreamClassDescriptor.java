package org.gridspace.graph;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes a class as it appears in a stream and maps it to the local class. Immutable. */
final class StreamClassDescriptor {
    private static final SerializedField[] NONE = {};

    final SerializationKind kind;
    final String name;
    /** The layout of the local class, or null if the class was not found. */
    final @Nullable ClassLayout layout;

    final List<StreamLevel> stages;
    final SerializedField[] numbers;
    final SerializedField[] references;

    /**
     * One class of the hierarchy in the stream.
     *
     * @param level the corresponding local level, or null if the local class does not extend that class
     */
    record StreamLevel(@Nullable HierarchyLevel level, SerializedField[] slots) {}

    StreamClassDescriptor(SerializationKind kind, String name, @Nullable ClassLayout layout, List<StreamLevel> stages) {
        this.kind = kind;
        this.name = name;
        this.layout = layout;
        this.stages = stages;
        this.numbers = slots(stages, true);
        this.references = slots(stages, false);
    }

    ClassLayout requireLayout() throws ClassNotFoundException {
        if (layout == null) {
            throw new ClassNotFoundException(name);
        }
        return layout;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    Object enumConstant(String constant) throws ClassNotFoundException {
        return Enum.valueOf((Class) requireLayout().type(), constant);
    }

    /** Returns the descriptor of a proxy class, whose only state is its invocation handler. */
    static StreamClassDescriptor proxy(Class<?> type) {
        List<StreamLevel> stages = new ArrayList<>();
        ClassLayout layout = ClassLayout.of(type);
        for (HierarchyLevel level : layout.levels()) {
            stages.add(new StreamLevel(level, level.slots()));
        }
        return new StreamClassDescriptor(SerializationKind.PROXY, type.getName(), layout, stages);
    }

    private static SerializedField[] slots(List<StreamLevel> stages, boolean areNumbers) {
        List<SerializedField> found = new ArrayList<>();
        for (StreamLevel stage : stages) {
            for (SerializedField slot : stage.slots()) {
                if (slot.isPrimitive() == areNumbers) {
                    found.add(slot);
                }
            }
        }
        return found.toArray(NONE);
    }
}
