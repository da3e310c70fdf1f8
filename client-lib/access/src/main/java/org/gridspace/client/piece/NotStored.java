package org.gridspace.client.piece;

import java.io.IOException;

/** The space's hosts refuse pieces, as their disks have no room for them, or for want of a right. */
public final class NotStored extends IOException {
    private static final long serialVersionUID = 1L;

    NotStored(IOException refusal) {
        super(refusal.getMessage(), refusal);
    }
}
