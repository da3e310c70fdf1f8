package org.gridspace.verify.history;

/**
 * A session that didn't end in good order: its client died, or lost it. What was taken in it and not acknowledged comes back.
 *
 * @param session which
 * @param goneByMillis when it has certainly ended, {@link Long#MAX_VALUE} if that isn't known
 * @param reason what happened, in words
 */
public record SessionEnd(long session, long goneByMillis, String reason) {}
