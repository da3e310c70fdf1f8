/**
 * Polls one space, keeps its recent history, and combines the findings of the other packages. Runs on the threads of its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.space;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
