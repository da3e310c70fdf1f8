/**
 * The accounts of queues, the rule that finds their problems, and their schedules. Runs on the threads of its callers. The Spring starter
 * uses this package, so it must work without Jackson.
 */
@Internal
@NullMarked
package org.gridspace.admin.queue;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
