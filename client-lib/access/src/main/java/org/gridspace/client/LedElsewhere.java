package org.gridspace.client;

import java.io.IOException;

/** Another replica led the space: a cause in exceptions that earlier releases have serialized, kept so that those can be read. */
final class LedElsewhere extends IOException {
    private static final long serialVersionUID = 1L;

    private LedElsewhere() {}
}
