package org.gridspace.webui.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpaceRightsLookup;
import org.jspecify.annotations.Nullable;

/**
 * The input of a route's handler.
 *
 * @param segments the decoded segments of the path, by their names in the route's pattern
 * @param query the parameters of a GET request
 * @param body the content of a POST request
 * @param who null if the browser has not logged in
 */
record ApiRequest(
        Map<String, String> segments,
        Map<String, List<String>> query,
        JsonNode body,
        @Nullable BrowserLogin who) {
    String segment(String name) {
        return Objects.requireNonNull(segments.get(name), name);
    }

    long number(String name) {
        return ConsoleApi.number(segment(name));
    }

    /** Returns the login, which every request for a change has. */
    BrowserLogin login() {
        return Objects.requireNonNull(who);
    }

    /** Returns the permissions with which to read. The space itself checks those of anyone but a guest. */
    ConsolePermissions readerIn(SpaceRightsLookup space) throws IOException {
        return who != null && who.isGuest() ? who.in(space) : ConsolePermissions.AS_THIS_PROCESS;
    }
}
