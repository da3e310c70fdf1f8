package org.gridspace.local;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;

/** Closes what has been started so far, last first, unless the whole start succeeds. Confined to one thread. */
final class Undo implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Undo.class.getName());

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** Remembers {@code part}. */
    <T extends AutoCloseable> T later(T part) {
        started.push(part);
        return part;
    }

    /** Forgets all: they are in use now. */
    void keep() {
        started.clear();
    }

    @Override
    public void close() {
        for (AutoCloseable part : started) {
            try {
                part.close();
            } catch (Exception e) {
                LOG.log(Level.WARNING, "closing after a failed start failed", e);
            }
        }
    }
}
