package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.io.InputStream;
import org.gridspace.server.engine.SpaceEngine;
import org.jspecify.annotations.Nullable;

/** Makes an engine of a snapshot's image while the file is checked, so that it is read once. Called on any thread, with bytes that may be damaged. */
@FunctionalInterface
public interface ImageReader {
    /** For who only checks, and for replicas whose state is no engine. */
    ImageReader NONE = image -> null;

    /** One that a replica can adopt; null for none. */
    @Nullable
    SpaceEngine read(InputStream image) throws IOException;
}
