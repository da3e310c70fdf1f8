/** Chooses the spaces and jobs that a worker serves, and takes their tasks. */
@NullMarked
package org.gridspace.worker.take;

import org.jspecify.annotations.NullMarked;
