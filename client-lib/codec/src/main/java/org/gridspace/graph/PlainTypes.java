package org.gridspace.graph;

/**
 * Recognizes the classes whose instances are copied without running any code that could read or allocate native memory.
 * A {@code long} that is reachable only through such objects is sent as an ordinary number, even if it is a native
 * address. Stateless.
 */
final class PlainTypes {
    private static final ClassValue<Boolean> IS_PLAIN = new ClassCache<>(type -> {
        try {
            return isPlain(type);
        } catch (LinkageError e) {
            return false; // the class refers to a missing one
        }
    });

    private PlainTypes() {}

    static boolean has(Class<?> type) {
        return IS_PLAIN.get(type);
    }

    private static boolean isPlain(Class<?> type) {
        if (type.isArray() || LambdaInspector.isLambda(type)) {
            return true;
        } else if (ClassLayout.isJdk(type)) { // collections write their elements; an image, say, asks them for data
            String name = type.getPackageName();
            return name.equals("java.lang") || name.equals("java.util") || name.startsWith("java.util.concurrent");
        } else if (StandInSelector.hasOwnStandIn(type)) {
            return false;
        }
        ClassLayout layout = ClassLayout.of(type); // a record is not plain, because its constructor may run
        return layout.kind() == SerializationKind.FIELDS
                && layout.replacing() == null
                && !layout.isInitializedByConstructor();
    }
}
