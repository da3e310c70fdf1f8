package org.gridspace.server.service;

import org.gridspace.server.engine.SpaceUsage;
import org.gridspace.wire.ClaimRequest.Release;
import org.jspecify.annotations.Nullable;

/** Shortens the reason of a release when memory is short, because a release is never refused. Confined to the service's thread. */
final class ReleaseFitter {
    /** Reasons stay complete while all reasons use less than the limit for writes divided by this number. */
    private static final int COMPLETE_REASONS_DIVISOR = 32;
    /** Like {@link #COMPLETE_REASONS_DIVISOR}, for reasons of up to {@link #SHORT_REASON_CHARS}. */
    private static final int SHORT_REASONS_DIVISOR = 16;

    private static final int SHORT_REASON_CHARS = 100;
    private static final String NO_REASON = "the space had too little memory to keep the reason";

    private final SpaceMemory memory;

    ReleaseFitter(SpaceMemory memory) {
        this.memory = memory;
    }

    /** Returns a release with as much of its reason as fits, or null if not even its attempt and due time fit. */
    @Nullable
    Release fitted(long session, Release release) {
        long bytes = memory.usage().bytesOfRelease(session, release.transaction());
        return bytes == 0 || memory.hasReserve(bytes) ? withFittingReason(release) : null;
    }

    private Release withFittingReason(Release release) {
        String reason = release.reason();
        boolean isShared = release.kind().usesAttempt() // any other reason is appended to the last failure's
                && memory.usage().hasReason(reason);
        if (isShared || fits(reason, COMPLETE_REASONS_DIVISOR)) {
            return release;
        }
        String shortened = shortened(reason);
        return new Release(
                release.sequence(),
                release.transaction(),
                release.kind(),
                release.delayMillis(),
                fits(shortened, SHORT_REASONS_DIVISOR) ? shortened : NO_REASON);
    }

    private static String shortened(String reason) {
        return reason.codePointCount(0, reason.length()) <= SHORT_REASON_CHARS
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(0, SHORT_REASON_CHARS - 3)) + "...";
    }

    /** A short reason is worth as much as a result, so it may use the allowance of a write that follows a take. */
    private boolean fits(String reason, int divisor) {
        long bytes = SpaceUsage.bytesOfReason(reason);
        return memory.hasRoomForReason(bytes, divisor) && memory.hasCapacity(bytes, divisor == SHORT_REASONS_DIVISOR);
    }
}
