/**
 * A worker's account of who has used it, and whose turn it is. {@code docs/design/scheduling.md} has the reasons.
 *
 * <p>No threads of its own. May import {@code org.gridspace.job} and below.
 */
@NullMarked
package org.gridspace.worker.share;

import org.jspecify.annotations.NullMarked;
