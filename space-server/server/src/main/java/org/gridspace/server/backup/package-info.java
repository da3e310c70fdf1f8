/**
 * Backups: an image of a space at work as a file, how it's read in pieces from the space's host, and how a space begins with one. On the caller's
 * threads. May import {@code org.gridspace.server.log}.
 */
@NullMarked
package org.gridspace.server.backup;

import org.jspecify.annotations.NullMarked;
