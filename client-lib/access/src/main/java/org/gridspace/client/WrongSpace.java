package org.gridspace.client;

import java.io.IOException;

/** Another space was found where one was looked for: a cause in exceptions that earlier releases have serialized, kept so that those can be read. */
final class WrongSpace extends IOException {
    private static final long serialVersionUID = 1L;

    private WrongSpace() {}
}
