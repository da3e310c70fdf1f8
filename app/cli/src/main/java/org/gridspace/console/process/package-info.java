/**
 * The process of a service as a whole: ends it when it can't go on. Thread-safe; may import {@code org.gridspace.console.outcome}.
 */
@NullMarked
package org.gridspace.console.process;

import org.jspecify.annotations.NullMarked;
