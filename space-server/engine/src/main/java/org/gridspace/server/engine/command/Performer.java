package org.gridspace.server.engine.command;

import java.util.Set;

/** Does outside what a space's engine wants to be done. Its methods return at once. */
public interface Performer {
    /**
     * The space is led here from now on.
     *
     * @param promised the managers that wait for nothing but their own decision, and may tell it any time
     */
    void takeOver(Set<String> promised);

    /** Does it, soon. */
    void perform(Effect effect);

    /** Does nothing. */
    static Performer none() {
        return new Performer() {
            @Override
            public void takeOver(Set<String> promised) {}

            @Override
            public void perform(Effect effect) {}
        };
    }
}
