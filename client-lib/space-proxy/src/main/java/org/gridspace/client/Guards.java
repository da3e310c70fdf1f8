package org.gridspace.client;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * The locks, each with its fencing token, that must be held for a request to be executed. Immutable.
 *
 * @param all the locks and tokens; at least one
 */
record Guards(List<Request.Guard> all) implements Serializable {
    /** Copies the list and checks its size. */
    Guards {
        all = List.copyOf(all);
        if (all.isEmpty() || all.size() > RequestLimits.GUARDS) {
            throw new IllegalArgumentException(
                    "a request can be guarded by 1 to " + RequestLimits.GUARDS + " locks, not " + all.size());
        }
    }

    /** Returns the given guards, which may be null, plus one more lock. */
    static Guards and(@Nullable Guards these, String lock, long token) {
        List<Request.Guard> more = new ArrayList<>(these == null ? List.of() : these.all);
        var another = new Request.Guard(lock, token);
        if (!more.contains(another)) {
            more.add(another);
        }
        return new Guards(more);
    }

    /** Wraps the request in the given guards, or returns it unchanged if they are null. */
    static Request over(@Nullable Guards these, Request request) {
        return these == null ? request : new Request.Guarded(these.all, request);
    }
}
