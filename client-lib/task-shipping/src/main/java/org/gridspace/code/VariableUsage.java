package org.gridspace.code;

import java.util.EnumSet;
import java.util.Set;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Describes what a task's code does with a variable, and where.
 *
 * @param site the first place with that use, or null if the code does not mention the variable
 * @param tool the class of the {@linkplain StatefulTools tool} that the code uses in the variable, if any
 */
record VariableUsage(
        VariableUse use,
        @Nullable Site site,
        Set<Effect> effects,
        @Nullable Class<?> tool) {
    static final VariableUsage NONE = new VariableUsage(VariableUse.QUERY, null, Set.of());

    /** The usage by code that is not analyzed. */
    static final VariableUsage UNKNOWN = new VariableUsage(VariableUse.CALL, null, Set.of(Effect.READS));

    /** The usage by code in which the analysis loses track of the value. */
    static final VariableUsage ANY = new VariableUsage(VariableUse.WRITE, null, Set.of(Effect.READS));

    VariableUsage(VariableUse use, @Nullable Site site, Set<Effect> effects) {
        this(use, site, effects, null);
    }

    /** The facts that tell scratch space from a value whose changes are meant to last. */
    enum Effect {
        /** The code may obtain something from the value. */
        READS,
        /** The code builds on the previous state of a {@linkplain StatefulTools tool}. */
        ADVANCES,
        /** The code discards the previous state of a tool. */
        RESTARTS
    }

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
        Set<Effect> all = EnumSet.noneOf(Effect.class);
        all.addAll(effects);
        all.addAll(other.effects);
        return new VariableUsage(main.use, main.site, all, tool == null ? other.tool : tool);
    }

    /** Returns the use by a whole task, once all of its code has been analyzed. */
    VariableUse total() {
        return use == VariableUse.WRITE && !effects.contains(Effect.READS) ? VariableUse.ONLY_WRITE : use;
    }

    /** Returns whether a task would continue where an earlier one has stopped, if both had the same tool. */
    boolean advancesTool() {
        return effects.contains(Effect.ADVANCES) && !effects.contains(Effect.RESTARTS);
    }

    /** Returns whether further code cannot make a difference to a caller that asks for at least the given use. */
    boolean reaches(VariableUse enough) {
        return effects.contains(Effect.READS) && !advancesTool() && use.compareTo(enough) >= 0;
    }
}
