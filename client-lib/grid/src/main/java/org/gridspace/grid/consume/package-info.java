/**
 * Turns the entries that a consumer has claimed into tasks, and their outcomes into verdicts. The consumer's thread submits the
 * tasks, and the threads that read results deliver the verdicts. This package may import the other stages of the master.
 */
@Internal
@NullMarked
package org.gridspace.grid.consume;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
