package org.gridspace.child.protocol;

/**
 * Where a frame should be there are the first words of the JVM's report of its own crash, which it writes to standard
 * output whatever it is told: no forgery, but a process that ends.
 */
public final class CrashReport extends BadFrame {
    private static final long serialVersionUID = 1L;

    /** Whether a report begins with the bytes of that length: with a line "#", or with "[thread", where a second one fails at the same time and cuts in. */
    static boolean begins(int length) {
        int first = length >>> 16;
        return first == ('#' << 8 | '\n') || first == ('[' << 8 | 't');
    }

    CrashReport() {
        super("its Java crashed");
    }
}
