/**
 * Explains in sentences why a request is blocked, and who holds entries in transactions. Runs on the threads of its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.wait;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
