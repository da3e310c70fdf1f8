package org.gridspace.server.piece;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.gridspace.client.session.PieceLine;
import org.gridspace.vocabulary.PieceName;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;

/** Has another host keep pieces that are wanted on, and gives it those that it lacks: it may be new. */
record Pushing(PieceShelf here, PieceLine host) {
    /** What is wanted more often than this stays until its time is over. */
    private static final int MOST_WISHES = 100;

    /** Answers how many were given. */
    int find(List<PieceName> names) throws IOException {
        Reply reply = host.ask(number -> new PieceRequest.Find(number, names)).answer();
        if (!(reply instanceof Reply.PiecesMissing missing)) {
            throw new IOException("an answer that makes no sense");
        }
        int given = 0;
        for (PieceName name : missing.names()) {
            byte[] piece = here.get(name);
            if (piece != null) {
                host.ask(number -> new PieceRequest.Put(number, name, piece)).answer();
                wish(name);
                given++;
            }
        }
        return given;
    }

    /** Has it know of those, too, who wanted the piece before it came there: else the first of them to drop it would drop it for all. */
    private void wish(PieceName name) throws IOException {
        int earlier = Math.min(MOST_WISHES, here.wanted(name) - 1);
        if (earlier > 0) {
            List<PieceName> wishes = Collections.nCopies(earlier, name);
            host.ask(number -> new PieceRequest.Find(number, wishes)).answer();
        }
    }
}
