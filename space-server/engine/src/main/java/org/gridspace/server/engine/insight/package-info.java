/**
 * What a space tells those who look into it. Reads the state and changes nothing of it; what takes long is done in steps, so that whoever drives the engine can do
 * something else in between. Only {@code engine} imports this room.
 */
@NullMarked
package org.gridspace.server.engine.insight;

import org.jspecify.annotations.NullMarked;
