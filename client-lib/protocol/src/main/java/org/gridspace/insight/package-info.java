/**
 * What can be asked of a space by somebody who looks into it, and what it answers. Data only: the space answers from its state as it is,
 * nothing of that changes, and nothing is logged. Imports {@code org.gridspace.entry} only.
 */
@NullMarked
package org.gridspace.insight;

import org.jspecify.annotations.NullMarked;
