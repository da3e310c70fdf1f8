package org.gridspace.client.piece;

import java.io.IOException;
import org.gridspace.vocabulary.PieceName;

/** None of the space's hosts has a piece any more, or had it ever. */
public final class NotThere extends IOException {
    private static final long serialVersionUID = 1L;

    NotThere(PieceName name) {
        super("the space's hosts don't have piece " + name + " any more");
    }
}
