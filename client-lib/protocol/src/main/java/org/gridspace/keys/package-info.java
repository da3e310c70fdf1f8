/**
 * Who is at the other end of a connection: a member's keys on disk, TLS with them, and the two messages after each handshake. {@code docs/security.md}
 * has the design. Runs on its callers' threads, but for those of a {@link org.gridspace.keys.DoorSocket}. Imports {@code vocabulary} and {@code failure}.
 */
@NullMarked
package org.gridspace.keys;

import org.jspecify.annotations.NullMarked;
