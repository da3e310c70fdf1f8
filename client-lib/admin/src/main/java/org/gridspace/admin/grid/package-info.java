/**
 * Combines the views of all spaces of a grid. Polls them on threads of its own.
 */
@Internal
@NullMarked
package org.gridspace.admin.grid;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
