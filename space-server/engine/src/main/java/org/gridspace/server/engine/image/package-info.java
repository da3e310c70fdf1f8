/**
 * Images of a space: each section catches a part of the state on the engine's thread, writes it on any other, and reads it into a new space. May
 * import of the engine everything but {@code SpaceEngine}.
 */
@NullMarked
package org.gridspace.server.engine.image;

import org.jspecify.annotations.NullMarked;
