package org.gridspace.weaving;

/** Distinguishes Gridspace's own classes from the classes of a user's program. */
public final class GridspaceClassDetector {
    private static final String ALL = "org/gridspace/";
    /** The examples count as user programs, because users copy and modify them. */
    private static final String EXAMPLES = "org/gridspace/examples/";

    private GridspaceClassDetector() {}

    /** Returns whether the named class belongs to Gridspace. The name may use dots or slashes. */
    public static boolean has(String className) {
        String path = className.replace('.', '/');
        return path.startsWith(ALL) && !path.startsWith(EXAMPLES);
    }
}
