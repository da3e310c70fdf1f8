/**
 * Finds the jobs and workers of a space, explains their state, and cancels jobs. Runs on the threads of its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.job;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
