package org.gridspace.weaving;

import java.util.Map;

/**
 * Lists the JDK methods that give reflective access to fields and thereby bypass the rewritten (woven) bytecode that
 * intercepts access to shared fields. Stateless.
 */
final class ReflectiveFieldAccess {
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
    private static final String CLASS = "java/lang/Class.";
    private static final String ATOMIC = "java/util/concurrent/atomic/Atomic";

    /** Maps each method name to the position of its {@code Class} operand, counted from the first operand. */
    private static final Map<String, Integer> CLASS_ARGUMENTS = Map.ofEntries(
            Map.entry(CLASS + "getField", 0),
            Map.entry(CLASS + "getFields", 0),
            Map.entry(CLASS + "getDeclaredField", 0),
            Map.entry(CLASS + "getDeclaredFields", 0),
            Map.entry(LOOKUP + "findVarHandle", 1),
            Map.entry(LOOKUP + "findGetter", 1),
            Map.entry(LOOKUP + "findSetter", 1),
            Map.entry(ATOMIC + "IntegerFieldUpdater.newUpdater", 0),
            Map.entry(ATOMIC + "LongFieldUpdater.newUpdater", 0),
            Map.entry(ATOMIC + "ReferenceFieldUpdater.newUpdater", 0));

    private ReflectiveFieldAccess() {}

    /** Returns the position of a method's {@code Class} operand, or -1 if the method is not in the list. */
    static int classArgument(String owner, String name) {
        return CLASS_ARGUMENTS.getOrDefault(owner + "." + name, -1);
    }
}
