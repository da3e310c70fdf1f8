package org.gridspace.weaving;

import java.util.Map;

/** Methods by which fields are reached past what is woven. No state. */
final class Reflection {
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup.";
    private static final String CLASS = "java/lang/Class.";
    private static final String ATOMIC = "java/util/concurrent/atomic/Atomic";

    /** By their names: which of the values on the stack is the class, counted from the lowest. */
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

    private Reflection() {}

    /** -1 if it isn't one of them. */
    static int classArgument(String owner, String name) {
        return CLASS_ARGUMENTS.getOrDefault(owner + "." + name, -1);
    }
}
