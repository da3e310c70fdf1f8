package org.gridspace.webui.http;

import io.netty.handler.codec.http.HttpResponseStatus;

/** Rejects an HTTP request with a status code and a message for the user. */
final class HttpStatusException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient HttpResponseStatus status;

    HttpStatusException(HttpResponseStatus status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** Returns the exception for a space that cannot be reached. */
    static HttpStatusException spaceUnavailable() {
        return new HttpStatusException(
                HttpResponseStatus.SERVICE_UNAVAILABLE,
                "The space is not responding. Try again, or run `gridspace doctor`.");
    }

    HttpResponseStatus status() {
        return status;
    }
}
