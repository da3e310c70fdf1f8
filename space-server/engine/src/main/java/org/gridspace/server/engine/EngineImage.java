package org.gridspace.server.engine;

import java.io.IOException;
import java.io.OutputStream;

/**
 * The whole state of a space at one moment. Immutable: the engine goes on meanwhile. Safe to be written from any thread, also more than
 * once.
 */
@FunctionalInterface
public interface EngineImage {
    /** Writes the state; the stream is neither flushed nor closed. */
    void writeTo(OutputStream out) throws IOException;
}
