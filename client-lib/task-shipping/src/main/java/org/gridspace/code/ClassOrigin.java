package org.gridspace.code;

/** Says whose code a class is, which decides whether its static fields are sent with a task. */
enum ClassOrigin {
    /** The class is in a directory, or has the package prefix of the task's class. */
    PROGRAM,

    /**
     * The class is the program's according to {@link JarClassClassifier}. Its static fields are sent, but the rules for
     * untrusted workers treat it as a library class.
     */
    PRESUMED_PROGRAM,

    /** The class may belong to the program or to a library. Its static fields are not sent, which causes a warning. */
    UNKNOWN,

    LIBRARY;

    boolean isProgram() {
        return this == PROGRAM || this == PRESUMED_PROGRAM;
    }
}
