/**
 * Authenticates the members of a secured grid: credentials on disk, mutual TLS, and the request and response that
 * follow each handshake. {@code docs/internals/credentials.md} describes the design. Code runs on the calling thread, except for the
 * threads of a {@link org.gridspace.keys.MemberServerSocket} and background certificate renewal. Depends on {@code vocabulary},
 * {@code failure}, {@code common} and {@code disk}.
 */
@Internal
@NullMarked
package org.gridspace.keys;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
