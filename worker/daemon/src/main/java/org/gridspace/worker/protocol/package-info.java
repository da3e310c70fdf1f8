/**
 * Determines how a worker communicates with the master of one job, and whether the two trust each other. All classes
 * are thread-safe. This package may import {@code job}, {@code client} and lower layers, but not {@code worker}.
 */
@NullMarked
package org.gridspace.worker.protocol;

import org.jspecify.annotations.NullMarked;
