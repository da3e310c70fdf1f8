/** Shows the output of a job's tasks, and publishes the job's status and credits. */
@Internal
@NullMarked
package org.gridspace.grid.report;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
