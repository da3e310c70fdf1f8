/**
 * Pieces of what is too large for an entry, on the disk of a host: nothing of them is in its heap but their names, and neither the engine nor the log of any space knows them. Threads of its own. May
 * import {@code org.gridspace.client.session}, {@code wire}, {@code vocabulary}, {@code disk} and {@code server.memory}.
 */
@NullMarked
package org.gridspace.server.piece;

import org.jspecify.annotations.NullMarked;
