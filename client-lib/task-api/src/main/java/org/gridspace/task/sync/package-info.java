/**
 * Distributed counterparts of the locks, atomic variables and collections in {@code java.util.concurrent}. Each class
 * behaves like the JDK class of the similar name, but works across the threads of all processes. Its state is stored in
 * a named {@link org.gridspace.task.heap.Cell}.
 *
 * <p>The code runs on the threads of the program and its tasks. It depends only on the JDK and
 * {@code org.gridspace.task.heap}.
 */
@NullMarked
package org.gridspace.task.sync;

import org.jspecify.annotations.NullMarked;
