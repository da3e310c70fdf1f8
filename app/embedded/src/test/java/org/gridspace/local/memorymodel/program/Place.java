package org.gridspace.local.memorymodel.program;

/** The kind of process in which a thread runs. */
public enum Place {
    /** The program that owns the job. */
    MASTER,
    /** A second program, which can reach only entries and named objects. */
    OTHER_MASTER,
    /** A task or subtask. */
    TASK
}
