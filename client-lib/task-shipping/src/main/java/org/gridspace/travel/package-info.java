/**
 * Defines the formats in which a master, a worker and a sandbox process exchange a program: its class path, its
 * process-wide settings, its tasks and their results. Depends only on the JDK, object graphs and the task API,
 * because every sandbox process includes this package.
 */
@Internal
@NullMarked
package org.gridspace.travel;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
