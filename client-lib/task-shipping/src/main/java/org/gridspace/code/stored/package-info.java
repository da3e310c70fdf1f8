/**
 * Reads and writes the field values of shared objects outside a sandbox
 * ({@link org.gridspace.code.stored.SharedValueFormat}). Spaces store these values, and programs of different releases
 * exchange them, so every form that a release has written must stay readable. Runs on the calling thread.
 */
@Internal
@NullMarked
package org.gridspace.code.stored;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
