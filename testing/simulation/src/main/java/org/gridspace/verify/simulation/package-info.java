/**
 * A space and its clients in one thread: the production engine, service, sessions and wire codec over a simulated command log, network and
 * clock, in which everything happens that the log's port and a network permit, at moments that a seed decides. The same seed gives the same
 * history, byte by byte. Everything here is confined to the thread that runs the simulation. May import {@code
 * org.gridspace.verify.history}, the wire protocol and the server; never the checker.
 */
@NullMarked
package org.gridspace.verify.simulation;

import org.jspecify.annotations.NullMarked;
