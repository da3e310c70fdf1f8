package org.gridspace.server.replication.disk;

import org.gridspace.server.engine.SpaceEngine;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that was found to be whole.
 *
 * @param file which
 * @param engine what was made of its image meanwhile, for one replica; null if nothing was
 */
public record WholeSnapshot(SnapshotFile file, @Nullable SpaceEngine engine) {}
