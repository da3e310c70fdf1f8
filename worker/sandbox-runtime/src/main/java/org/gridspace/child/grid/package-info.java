/**
 * A task's way to the grid inside of a child: {@code JobSpace} over the pipe. Runs on the job's threads, with the codec's own few
 * permissions, in a code source of its own together with the codec, the wire protocol and {@code org.gridspace.task}; is loaded
 * when a task asks for it. Imports these and {@code org.gridspace.child.protocol}, nothing of the child's runtime.
 */
@NullMarked
package org.gridspace.child.grid;

import org.jspecify.annotations.NullMarked;
