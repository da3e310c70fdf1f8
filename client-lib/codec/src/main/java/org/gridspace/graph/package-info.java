/**
 * Serializes the object graphs that tasks capture or return, whether or not their classes are {@code Serializable}, so
 * that tasks behave as they would in a thread pool. Custom serialization methods are called as in Java serialization;
 * other classes are copied field by field. An object that cannot be used in another process is rejected with the path
 * that leads to it. docs/internals/object-graphs.md explains the design.
 *
 * <p>Runs in masters and in the sandbox processes of workers. The build turns the lambdas of this package into
 * classes, because linking them would add 30 ms to the start of a process. Depends on no other Gridspace package.
 */
@Internal
@NullMarked
package org.gridspace.graph;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
