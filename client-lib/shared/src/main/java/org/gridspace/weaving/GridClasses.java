package org.gridspace.weaving;

/** The grid's own classes, which no program has. */
public final class GridClasses {
    private static final String ALL = "org/gridspace/";
    /** Programs: people copy these, and change them. */
    private static final String EXAMPLES = "org/gridspace/examples/";

    private GridClasses() {}

    /** Whether the class of this name is one; with points or slashes. */
    public static boolean has(String className) {
        String path = className.replace('.', '/');
        return path.startsWith(ALL) && !path.startsWith(EXAMPLES);
    }
}
