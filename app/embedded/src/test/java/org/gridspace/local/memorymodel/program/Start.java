package org.gridspace.local.memorymodel.program;

/** The way in which a thread of a program is started. */
public enum Start {
    MAIN,
    /** A plain thread in its parent's process. */
    THREAD,
    TASK,
    SUBTASK,
    /** The main thread of a second program. Its start and end order no memory. */
    PROGRAM
}
