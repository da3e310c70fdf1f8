package org.gridspace.client;

import java.io.IOException;

/**
 * An obsolete exception with which releases up to feature level 3 reported that a different space was found at a
 * space's address. No longer thrown; kept so that their serialized exceptions, which may have it as their cause, can
 * still be read.
 */
final class WrongSpace extends IOException {
    private static final long serialVersionUID = 1L;

    private WrongSpace() {}
}
