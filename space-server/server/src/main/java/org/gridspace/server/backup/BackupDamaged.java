package org.gridspace.server.backup;

import java.io.IOException;

/** A file isn't a whole backup: nothing was made of it. */
public final class BackupDamaged extends IOException {
    private static final long serialVersionUID = 1L;

    BackupDamaged(String name, long offset, String what) {
        super(name + " can't be used: at offset " + offset + " " + what);
    }
}
