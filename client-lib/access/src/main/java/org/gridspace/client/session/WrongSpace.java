package org.gridspace.client.session;

import java.util.UUID;

/** Another space answers where one was looked for. Waiting doesn't help, unless several hosts keep it: one that starts opens its own space first, at the same port. */
final class WrongSpace extends NoSession {
    private static final long serialVersionUID = 1L;

    WrongSpace(Endpoint address, UUID found) {
        super("there is another space at the place of " + address + ": its id is " + found + " and not "
                + address.spaceId());
    }
}
