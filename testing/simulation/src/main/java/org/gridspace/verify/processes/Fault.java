package org.gridspace.verify.processes;

import java.io.IOException;

/** Something that happens to a host, once. Confined to one thread. */
interface Fault {
    /**
     * Lets it happen.
     *
     * @return the moment, as {@link System#nanoTime} has it, from which on clients have nothing from what it struck
     */
    long strike() throws IOException, InterruptedException;

    /** Takes it back; returns when the host takes part again. */
    void heal() throws IOException, InterruptedException;

    /** Whether clients come that find the space as it is meanwhile, and change what a host that was stopped remembers. */
    default boolean bringsNewcomers() {
        return false;
    }
}
