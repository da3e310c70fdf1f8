package org.gridspace.client;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Locks and the tokens under which they must be held for a request to be done. Immutable.
 *
 * @param all at least one
 */
record Guards(List<Request.Guard> all) implements Serializable {
    /** Copies the list. */
    Guards {
        all = List.copyOf(all);
        if (all.isEmpty() || all.size() > RequestLimits.GUARDS) {
            throw new IllegalArgumentException("guarded by " + all.size() + " locks");
        }
    }

    /** These, and another one. */
    static Guards and(@Nullable Guards these, String lock, long token) {
        List<Request.Guard> more = new ArrayList<>(these == null ? List.of() : these.all);
        var another = new Request.Guard(lock, token);
        if (!more.contains(another)) {
            more.add(another);
        }
        return new Guards(more);
    }

    /** The request under these guards, or as it is if there are none. */
    static Request over(@Nullable Guards these, Request request) {
        return these == null ? request : new Request.Guarded(these.all, request);
    }
}
