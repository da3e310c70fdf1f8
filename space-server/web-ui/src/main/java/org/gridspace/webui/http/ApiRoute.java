package org.gridspace.webui.http;

import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gridspace.access.Right;

/**
 * One route of the API. Immutable.
 *
 * @param pattern the path below {@code /api/}, in which a name in braces stands for any one segment
 * @param rights the rights that a member needs in the space that the path names, or in that of the job
 */
record ApiRoute(HttpMethod method, String pattern, Set<Right> rights, Handler handler) {
    /** Answers a request on a thread that may block. */
    @FunctionalInterface
    interface Handler {
        /** Returns the result, or a future of it. A file is sent as it is, and any other result as JSON. */
        Object handle(ApiRequest request) throws IOException;
    }

    /** Returns whether the route modifies a space. Queries use POST too, so that their values are not in the URL. */
    boolean changes() {
        return method.equals(HttpMethod.POST) && rights.stream().anyMatch(right -> right != Right.READ);
    }

    /** Returns the segments for the pattern's names, or an empty result if the path does not fit the pattern. */
    Optional<Map<String, String>> match(List<String> path) {
        List<String> expected = List.of(pattern.split("/"));
        var segments = new HashMap<String, String>();
        boolean fits = expected.size() == path.size();
        for (int i = 0; fits && i < path.size(); i++) {
            String part = expected.get(i);
            if (part.startsWith("{")) {
                segments.put(part.substring(1, part.length() - 1), path.get(i));
            } else {
                fits = part.equals(path.get(i));
            }
        }
        return fits ? Optional.of(segments) : Optional.empty();
    }
}
