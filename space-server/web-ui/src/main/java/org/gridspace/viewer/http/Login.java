package org.gridspace.viewer.http;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.gridspace.keys.Member;
import org.gridspace.viewer.sight.Permission;
import org.gridspace.viewer.sight.SpaceRights;
import org.jspecify.annotations.Nullable;

/**
 * Who a browser is.
 *
 * @param member null without keys
 * @param isGuest whether it has come by a link, and not with the key that the console has printed
 * @param end whether its time is up, or its member revoked
 */
record Login(@Nullable Member member, boolean isGuest, BooleanSupplier end) {
    boolean isOver() {
        return end.getAsBoolean();
    }

    /** What it may do in a space. */
    Permission in(SpaceRights space) throws IOException {
        return member == null ? Permission.AS_THIS_PROCESS : space.of(member, !isGuest);
    }
}
