/**
 * Serves the masters of the previous release by translating between their entries and the current ones. It copies
 * fields and deserializes nothing. Only {@code JobDescriptor} uses this package, and the next release deletes it. All
 * classes are thread-safe.
 */
@NullMarked
package org.gridspace.worker.legacy;

import org.jspecify.annotations.NullMarked;
