package org.gridspace.grid;

/** What becomes of the lines that a job's tasks print and log. Each worker puts them into its own log as well. */
public enum TaskOutput {
    /** They appear on this program's standard error, with job, task and worker in front of each. */
    SHOWN,
    /** They come to this program, and don't appear. */
    KEPT,
    /** They stay at the workers. */
    LEFT
}
