/**
 * Commands and outcomes: what can be asked of a space, what it answers and tells, and the bytes of both. Immutable. The only part of the engine,
 * beside {@link org.gridspace.server.engine.SpaceEngine}, that others import. May import of the engine nothing.
 */
@NullMarked
package org.gridspace.server.engine.command;

import org.jspecify.annotations.NullMarked;
