package org.gridspace.webui.http;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpaceRightsLookup;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a logged-in browser.
 *
 * @param member the member, or null in a grid without credentials
 * @param isGuest whether the browser logged in with a member's {@link ConsoleLoginLink} rather than the key that the
 *     console printed
 * @param end returns whether the login has expired or its member has been revoked
 */
record BrowserLogin(@Nullable Member member, boolean isGuest, BooleanSupplier end) {
    boolean isExpired() {
        return end.getAsBoolean();
    }

    /** Returns the permissions of this login in a space. */
    ConsolePermissions in(SpaceRightsLookup space) throws IOException {
        return member == null ? ConsolePermissions.AS_THIS_PROCESS : space.of(member, !isGuest);
    }
}
