/**
 * The space's TCP server: frames in, frames out, bounds on connections and buffers. Everything of one space runs on one
 * Netty event loop, the engine included. Calls over JERI that come to the same port are passed on. May import Netty, {@code org.gridspace.wire}, {@code
 * org.gridspace.discovery}, {@code org.gridspace.server.service} and {@code .transaction}.
 */
@NullMarked
package org.gridspace.server.net;

import org.jspecify.annotations.NullMarked;
