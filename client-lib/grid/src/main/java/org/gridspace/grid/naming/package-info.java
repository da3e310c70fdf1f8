/** Names tasks and elements as their user does. Runs on the threads of its callers, and imports no other part of the master. */
@Internal
@NullMarked
package org.gridspace.grid.naming;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
