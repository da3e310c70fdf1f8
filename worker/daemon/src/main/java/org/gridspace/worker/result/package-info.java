/** Builds the entries that tell a master the result of a task, or a fault or crash of the worker. */
@NullMarked
package org.gridspace.worker.result;

import org.jspecify.annotations.NullMarked;
