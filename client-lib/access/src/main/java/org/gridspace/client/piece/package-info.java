/**
 * What is too large for an entry travels in pieces of 1 MiB, which are called by their content and lie on the disks of a space's hosts. Writers and readers hold a few pieces at a time. On the
 * caller's thread. May import {@code org.gridspace.client.session}, {@code wire} and {@code vocabulary}.
 */
@NullMarked
package org.gridspace.client.piece;

import org.jspecify.annotations.NullMarked;
