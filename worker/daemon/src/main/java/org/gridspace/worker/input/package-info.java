/** Fetches the code, inputs and large values of jobs, and caches them on the worker's disk. */
@NullMarked
package org.gridspace.worker.input;

import org.jspecify.annotations.NullMarked;
