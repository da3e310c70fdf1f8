/**
 * The port behind which commands get their order: {@link org.gridspace.server.log.CommandLog}; its implementation in memory, which
 * has no log at all; and the bytes of commands in those that have one. May import the records of {@code
 * org.gridspace.server.engine}; never the engine itself.
 */
@NullMarked
package org.gridspace.server.log;

import org.jspecify.annotations.NullMarked;
