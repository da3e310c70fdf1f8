/** Relates a process's clock to that of a space, for masters and workers. This package has no threads. */
@Internal
@NullMarked
package org.gridspace.client.clock;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
