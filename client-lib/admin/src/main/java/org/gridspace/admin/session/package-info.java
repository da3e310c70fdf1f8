/**
 * The clients of a space, the rights of the user who looks, and the wait for answers. Runs on the threads of its callers.
 */
@Internal
@NullMarked
package org.gridspace.admin.session;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
