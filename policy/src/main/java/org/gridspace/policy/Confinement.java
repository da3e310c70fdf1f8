package org.gridspace.policy;

/** The degree to which tasks are isolated. A policy file cannot weaken it: only a program can, for its own workers. */
public enum Confinement {
    /** Tasks run in the sandbox, and never as root. */
    SANDBOX,

    /** Tasks run in the sandbox. If the worker is root, so are they, so that they can use root's granted paths. */
    SANDBOX_AS_ROOT,

    /** Tasks are plain processes of the worker's user, with that user's files, environment, network and programs. */
    NONE
}
