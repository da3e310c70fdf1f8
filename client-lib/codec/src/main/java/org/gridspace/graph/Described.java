package org.gridspace.graph;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A class as a stream describes it, and what there is of it here. Immutable. */
final class Described {
    private static final Slot[] NONE = {};

    final Kind kind;
    final String name;
    /** How its objects are here; null if there's no such class. */
    final @Nullable Shape shape;

    final List<Stage> stages;
    final Slot[] numbers;
    final Slot[] references;

    /**
     * One class of the hierarchy.
     *
     * @param level null if the class here doesn't extend it
     */
    record Stage(@Nullable Level level, Slot[] slots) {}

    Described(Kind kind, String name, @Nullable Shape shape, List<Stage> stages) {
        this.kind = kind;
        this.name = name;
        this.shape = shape;
        this.stages = stages;
        this.numbers = slots(stages, true);
        this.references = slots(stages, false);
    }

    /** A proxy, which has nothing but what answers for it. */
    static Described proxy(Class<?> type) {
        List<Stage> stages = new ArrayList<>();
        Shape shape = Shape.of(type);
        for (Level level : shape.levels()) {
            stages.add(new Stage(level, level.slots()));
        }
        return new Described(Kind.PROXY, type.getName(), shape, stages);
    }

    private static Slot[] slots(List<Stage> stages, boolean areNumbers) {
        List<Slot> found = new ArrayList<>();
        for (Stage stage : stages) {
            for (Slot slot : stage.slots()) {
                if (slot.isNumber() == areNumbers) {
                    found.add(slot);
                }
            }
        }
        return found.toArray(NONE);
    }
}
