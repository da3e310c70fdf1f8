package org.gridspace.graph;

import java.io.NotSerializableException;

/** A graph has something in it that means nothing in another process. The message says where, and what to write instead. Nothing was sent. */
public final class CannotTravel extends NotSerializableException {
    private static final long serialVersionUID = 1L;

    CannotTravel(String message) {
        super(message);
    }
}
