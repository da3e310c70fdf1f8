/**
 * Whether a machine is free for tasks: nobody types, nothing else computes, and battery and clock allow it. Reads what Linux says.
 *
 * <p>One thread, {@code gridspace-idle}. May import the JDK only.
 */
@NullMarked
package org.gridspace.worker.idle;

import org.jspecify.annotations.NullMarked;
