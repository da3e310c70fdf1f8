/** The access rules of a space, which its hosts enforce and its observers read. Contains only immutable data. */
@Internal
@NullMarked
package org.gridspace.access;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
