/**
 * Helps a client to pass on the calls of another process: those of a space to a transaction manager or participant, and those
 * of a task to its space. This package may import {@code jeri}, {@code keys} and {@code wire}.
 */
@Internal
@NullMarked
package org.gridspace.client.relay;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
