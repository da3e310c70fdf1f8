package org.gridspace.code;

import java.util.List;
import org.gridspace.code.ReachableCode.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;

/** The state of the analysis of one variable, as the analysis of a single method or call sees it. */
interface TrackedVariable {
    /** The relation of a value to the variable, in ascending order. */
    enum Relation {
        NONE,
        /** A method of the value has returned it, so it may be a part or a view of the value. */
        PART,
        /** The value itself, or the content of one of its fields. */
        SAME;

        Relation or(Relation other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /** Describes what a method does with the variable, and how its result is related to the variable. */
    record Result(VariableUsage usage, Relation returned) {
        static final Result NONE = new Result(VariableUsage.NONE, Relation.NONE);

        Result or(Result other) {
            return new Result(usage.or(other.usage), returned.or(other.returned));
        }
    }

    /**
     * Analyzes one method.
     *
     * @param libraryDepth 0 for the task's code, or else the number of library methods that lead here
     */
    Result run(Method method, List<Relation> arguments, int libraryDepth);

    ReachableCode code();

    boolean isVariable(String key);

    /** Returns how a field's content or a method's result is related to the variable. */
    Relation sourceOf(String member);

    void addSource(String member, Relation relation);

    List<AbstractInsnNode> lazyInitializationIn(Method method);

    /** Returns whether an instruction of a constructor sets up the field in a new object. */
    boolean isConstructing(Method method, FieldInsnNode use);
}
