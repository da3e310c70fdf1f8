/** Digests of code and files, from which the keys of the result cache are made. This package has no threads, and knows nothing of tasks. */
@Internal
@NullMarked
package org.gridspace.code.digest;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
