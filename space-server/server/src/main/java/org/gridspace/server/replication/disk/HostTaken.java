package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Path;

/** A host's directory is a copy, and the host that it belongs to goes on elsewhere. Nothing was changed. */
public final class HostTaken extends IOException {
    private static final long serialVersionUID = 1L;

    private HostTaken(String message) {
        super(message);
    }

    static HostTaken byOriginal(Path copy, Path original) {
        return new HostTaken(copy + " is a copy of " + original
                + ", which is still there: a host has one directory. To move it, remove the original or give it another name; to make a"
                + " space of its own, use --restore " + copy + " with another --data");
    }

    /** One of two that are at work already. */
    public static HostTaken byTwin(Path directory, String address) {
        return new HostTaken("the host at " + address + " is at work with a copy of " + directory
                + ", or this is the copy: a host can't be two, so this one ends. Nothing is removed; to make a space of its own of what is"
                + " here, use --restore " + directory + " with another --data");
    }

    public static HostTaken byProcess(Path copy, String address) {
        return new HostTaken(copy + " is a copy of the directory of the host at " + address
                + ", which is at work: a host can't be two. To go on here, end that one first; to make a space of its own, use --restore "
                + copy + " with another --data");
    }
}
