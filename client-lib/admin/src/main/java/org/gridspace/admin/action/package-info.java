/**
 * The actions on queues, waiting entries, dead entries and schedules, which the console, the commands and Spring's endpoint share. Runs on
 * the threads of its callers, and works without Jackson.
 */
@Internal
@NullMarked
package org.gridspace.admin.action;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
