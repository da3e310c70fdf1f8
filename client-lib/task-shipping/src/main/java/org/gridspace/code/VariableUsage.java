package org.gridspace.code;

import org.gridspace.code.ReachableCode.Method;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Describes what a task's code does with a variable, and where.
 *
 * @param site the first place with that use, or null if the code does not mention the variable
 */
record VariableUsage(VariableUse use, @Nullable Site site) {
    static final VariableUsage NONE = new VariableUsage(VariableUse.QUERY, null);

    /** The usage by code that is not analyzed. */
    static final VariableUsage UNKNOWN = new VariableUsage(VariableUse.CALL, null);

    /** An instruction in a method. */
    record Site(Method method, AbstractInsnNode instruction) {
        boolean isBefore(Site other) {
            return method.node() == other.method.node()
                    && method.node().instructions.indexOf(instruction)
                            < method.node().instructions.indexOf(other.instruction);
        }
    }

    /** Returns the more significant of two usages. */
    VariableUsage or(VariableUsage other) {
        if (use != other.use) {
            return use.compareTo(other.use) > 0 ? this : other;
        }
        return site == null || other.site != null && other.site.isBefore(site) ? other : this;
    }
}
