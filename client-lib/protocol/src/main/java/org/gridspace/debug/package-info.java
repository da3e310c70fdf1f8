/**
 * The port on which debuggers attach to a task's process, and which admits only one Unix user. Each connection has its own thread.
 * Depends on {@code keys} and {@code common}, and knows nothing of spaces or jobs.
 */
@Internal
@NullMarked
package org.gridspace.debug;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
