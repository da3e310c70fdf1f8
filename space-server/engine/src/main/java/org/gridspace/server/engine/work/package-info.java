/**
 * What commands do: matching, endings, and one class for each family of commands. {@link org.gridspace.server.engine.work.SpaceState} puts all of a
 * space together. Confined to the engine's thread. May import of the engine {@code command}, {@code entries} and {@code session}.
 */
@NullMarked
package org.gridspace.server.engine.work;

import org.jspecify.annotations.NullMarked;
