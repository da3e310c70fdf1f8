/**
 * Defines the frames that a worker and its sandbox process exchange over the process's standard input and output. Both
 * sides use this package, and the reader limits every length. It starts no threads, needs only {@code java.base} and
 * has no dependencies on the rest of the sandbox runtime.
 */
@NullMarked
package org.gridspace.sandbox.runtime.protocol;

import org.jspecify.annotations.NullMarked;
