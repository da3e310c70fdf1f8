package org.gridspace.viewer.http;

import io.netty.handler.codec.http.HttpResponseStatus;

/** A request that isn't done, and what to say about it. */
final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient HttpResponseStatus status;

    Refused(HttpResponseStatus status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The space is out of reach. */
    static Refused away() {
        return new Refused(HttpResponseStatus.SERVICE_UNAVAILABLE, "The space doesn't answer.");
    }

    HttpResponseStatus status() {
        return status;
    }
}
