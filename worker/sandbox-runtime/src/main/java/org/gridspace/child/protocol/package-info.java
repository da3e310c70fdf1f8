/** Holds an exception of {@code org.gridspace.sandbox.runtime} whose serialized name must not change. */
@NullMarked
package org.gridspace.child.protocol;

import org.jspecify.annotations.NullMarked;
