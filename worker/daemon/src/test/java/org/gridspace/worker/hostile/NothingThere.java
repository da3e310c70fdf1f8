package org.gridspace.worker.hostile;

/** What an attack looked for isn't there. Where nothing holds it, it is. */
public final class NothingThere extends Exception {
    private static final long serialVersionUID = 1L;

    NothingThere(String what) {
        super(what);
    }
}
