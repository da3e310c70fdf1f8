/** Keeps results and failed tasks on the user's disk for later runs. docs/internals/result-cache.md has the formats. Its only threads write to the disk. It knows nothing of jobs. */
@Internal
@NullMarked
package org.gridspace.cache;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
