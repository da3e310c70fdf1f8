/** Adapts the futures and commands of the JDK to tasks that run in another process. */
@Internal
@NullMarked
package org.gridspace.grid.executor;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
