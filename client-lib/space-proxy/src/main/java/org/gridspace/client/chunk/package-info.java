/**
 * Stores and retrieves values that are too large for an entry (blobs). A blob is split into chunks of 1 MiB, which are
 * named by the hash of their content and stored on the disks of a space's hosts. Writers and readers keep only a few
 * chunks in memory at a time, and all work runs on the caller's thread.
 *
 * <p>This package may import {@code org.gridspace.client.session}, {@code wire} and {@code vocabulary}.
 */
@Internal
@NullMarked
package org.gridspace.client.chunk;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
