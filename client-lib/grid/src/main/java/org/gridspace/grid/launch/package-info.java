/** The settings behind {@code Workers}, and the provider of a console, with which gridspace-local starts a grid. This package has no threads. */
@Internal
@NullMarked
package org.gridspace.grid.launch;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
