package org.gridspace.worker.timing;

import org.gridspace.client.SpaceClient;
import org.jspecify.annotations.Nullable;

/** The space to which timings are written. It stays the same object when the worker connects again. Thread-safe. */
public interface TimingDestination {
    /** Returns the client, or null while disconnected. */
    @Nullable
    SpaceClient client();
}
