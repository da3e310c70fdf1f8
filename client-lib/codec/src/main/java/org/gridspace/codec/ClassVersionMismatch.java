package org.gridspace.codec;

import java.io.IOException;

/** Reports that an entry is intact, but has values for which this program's version of a class has no fields. */
public final class ClassVersionMismatch extends IOException {
    private static final long serialVersionUID = 1L;

    ClassVersionMismatch(String message) {
        super(message);
    }
}
