package org.gridspace.code;

import org.gridspace.code.ReachableCode.Method;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Describes what a task's code does with a variable, and where.
 *
 * @param site the first place with that use, or null if the code does not mention the variable
 * @param isRead whether the code may obtain something from the value
 */
record VariableUsage(VariableUse use, @Nullable Site site, boolean isRead) {
    static final VariableUsage NONE = new VariableUsage(VariableUse.QUERY, null, false);

    /** The usage by code that is not analyzed. */
    static final VariableUsage UNKNOWN = new VariableUsage(VariableUse.CALL, null, true);

    /** The usage by code in which the analysis loses track of the value. */
    static final VariableUsage ANY = new VariableUsage(VariableUse.WRITE, null, true);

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
        boolean isOtherFirst = site == null || other.site != null && other.site.isBefore(site);
        VariableUsage main = use.compareTo(other.use) < 0 || use == other.use && isOtherFirst ? other : this;
        return new VariableUsage(main.use, main.site, isRead || other.isRead);
    }

    /** Returns the use by a whole task, once all of its code has been analyzed. */
    VariableUse total() {
        return use == VariableUse.WRITE && !isRead ? VariableUse.ONLY_WRITE : use;
    }

    /** Returns whether further code cannot make a difference to a caller that asks for at least the given use. */
    boolean reaches(VariableUse enough) {
        return isRead && use.compareTo(enough) >= 0;
    }
}
