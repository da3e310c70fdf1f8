/**
 * A grid without processes: its space and the threads that run its tasks are in the program itself, whose own classes the tasks use. Everything
 * else is as on any grid: tasks are packed, travel through the space, are read from bytes, and speak with the space through a scoped session.
 */
@NullMarked
package org.gridspace.local.inprocess;

import org.jspecify.annotations.NullMarked;
