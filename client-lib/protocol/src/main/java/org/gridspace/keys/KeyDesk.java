package org.gridspace.keys;

import java.io.IOException;
import java.security.PublicKey;

/** What the tracker that has a grid's authority does beside being a tracker. Thread-safe. */
public interface KeyDesk {
    /**
     * Makes a member of whoever has a token.
     *
     * @return its certificate and its owner's secret, see {@link Joining}
     * @throws NotAdmitted if the token is unknown, used or over
     */
    String join(String secret, PublicKey key) throws IOException;

    /** A new certificate for a member that isn't revoked. */
    String renew(Member member, PublicKey key) throws IOException;

    /** Renews the authority's own member if it's time. */
    void tend();

    /** A member was here. */
    void saw(Member member);
}
