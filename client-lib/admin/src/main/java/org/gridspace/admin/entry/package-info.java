/**
 * Lists and changes single entries, and tells their histories. Runs on the threads of its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.entry;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
