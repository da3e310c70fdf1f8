/** Lends sandbox processes to tasks, and measures how much they are used. */
@NullMarked
package org.gridspace.worker.runner;

import org.jspecify.annotations.NullMarked;
