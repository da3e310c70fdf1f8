package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Command;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Request;

/**
 * What a request wants to have.
 *
 * @param origin which request
 * @param kind how it looks
 * @param holdMillis 0, or the lease of the transaction under which it takes
 * @param mostEntries 0 for a single entry, otherwise how many a batch has at most
 */
public record Demand(Command.Origin origin, MatchKind kind, long holdMillis, long mostEntries) {
    public static Demand of(Request.Match request, Session session) {
        return new Demand(session.originOf(request), request.kind(), request.holdMillis(), 0);
    }

    public static Demand of(Request.TakeBatch request, Session session) {
        return new Demand(session.originOf(request), MatchKind.TAKE, 0, request.maxEntries());
    }

    public boolean takes() {
        return kind.takes();
    }

    public boolean isBatch() {
        return mostEntries > 0;
    }
}
