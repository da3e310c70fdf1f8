/** The settings behind {@code Workers}, which gridspace-local reads. This package has no threads, and imports only the JDK. */
@Internal
@NullMarked
package org.gridspace.grid.launch;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
