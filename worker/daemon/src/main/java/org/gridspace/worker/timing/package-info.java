/** Measures the phases of attempts, and writes these timings to the space. */
@NullMarked
package org.gridspace.worker.timing;

import org.jspecify.annotations.NullMarked;
