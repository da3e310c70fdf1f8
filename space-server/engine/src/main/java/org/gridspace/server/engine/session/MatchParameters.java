package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Command;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a read or take request, apart from its templates and timeout.
 *
 * @param origin identifies the request
 * @param kind the kind of read or take
 * @param holdMillis the lease duration of a new transaction that is started to hold the taken entry, or 0 to start none
 * @param maxEntries the maximum number of entries in a batch, or 0 for a single entry
 * @param claims how the entries are claimed, or null if the request is no claim
 */
public record MatchParameters(
        Command.Origin origin,
        MatchKind kind,
        long holdMillis,
        long maxEntries,
        @Nullable Claims claims) {
    /**
     * The parameters that only a claim has.
     *
     * @param count the number of leading entries of the batch that are not claimed ahead
     * @param groupField see {@link ClaimRequest.Claim#groupField}
     * @param groupLimit see {@link ClaimRequest.Claim#groupLimit}
     */
    public record Claims(RetryPolicy retry, int count, int groupField, int groupLimit) {}

    public static MatchParameters of(ClaimRequest.Claim request, SessionState session) {
        return new MatchParameters(
                session.originOf(request),
                MatchKind.TAKE,
                0,
                Math.min(RequestLimits.CLAIMED_ENTRIES, (long) request.count() + request.ahead()),
                new Claims(request.retry(), request.count(), request.groupField(), request.groupLimit()));
    }

    public static MatchParameters of(Request.Match request, SessionState session) {
        return new MatchParameters(session.originOf(request), request.kind(), request.holdMillis(), 0, null);
    }

    public static MatchParameters of(Request.TakeBatch request, SessionState session) {
        return new MatchParameters(session.originOf(request), MatchKind.TAKE, 0, request.maxEntries(), null);
    }

    public boolean takes() {
        return kind.takes();
    }

    /** Returns whether the request divides its matches into groups. */
    public boolean isGrouped() {
        return claims != null && claims.groupField() != ClaimRequest.Claim.NO_GROUPS;
    }

    public boolean isBatch() {
        return maxEntries > 0;
    }
}
