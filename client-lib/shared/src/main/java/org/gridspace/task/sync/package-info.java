/**
 * What {@code java.util.concurrent} has for threads, for threads of all processes: each class does what its namesake does, on a {@link org.gridspace.task.heap.Cell} that has
 * a name. Runs on the program's own threads, and on those of tasks. Imports nothing but the JDK and {@code org.gridspace.task.heap}.
 */
@NullMarked
package org.gridspace.task.sync;

import org.jspecify.annotations.NullMarked;
