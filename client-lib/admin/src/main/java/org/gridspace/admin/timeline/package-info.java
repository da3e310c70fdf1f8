/**
 * The task timings of jobs: a bounded store, the task stream, statistics, failures, output, advice and reports. Runs on the threads of
 * its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.timeline;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
