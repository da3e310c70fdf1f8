package org.gridspace.task.heap;

/**
 * The parameter type of the empty constructor that bytecode rewriting (weaving) adds to a shared class. It keeps that
 * constructor's signature distinct from those of the program's own constructors.
 */
public final class Hollow {
    static final Hollow OBJECT = new Hollow();

    private Hollow() {}
}
