/** The nodes of heaps of shared objects, what is in them, and which of them are garbage. May import of the engine only {@code command}. */
@NullMarked
package org.gridspace.server.engine.heap;

import org.jspecify.annotations.NullMarked;
