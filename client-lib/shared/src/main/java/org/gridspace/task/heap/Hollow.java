package org.gridspace.task.heap;

/** Only an argument: tells the constructor that weaving adds, which does nothing, from those of the program. */
public final class Hollow {
    static final Hollow OBJECT = new Hollow();

    private Hollow() {}
}
