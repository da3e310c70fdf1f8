/**
 * Entries: their types, the table, the indexes by which templates find them, and the locks that keep them from others. Confined to the engine's
 * thread. Knows nothing of sessions and transactions but that somebody holds an entry. May import of the engine {@code command}.
 */
@NullMarked
package org.gridspace.server.engine.entries;

import org.jspecify.annotations.NullMarked;
