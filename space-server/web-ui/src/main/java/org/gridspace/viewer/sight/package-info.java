/** Spaces as the console sees them: asks them now and then, remembers an hour, and says what is the matter. Imports {@code words}; knows nothing of HTTP. */
@NullMarked
package org.gridspace.viewer.sight;

import org.jspecify.annotations.NullMarked;
