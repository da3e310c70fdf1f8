/**
 * Numbers, strings and byte strings as stored bytes: what the command log and the images of a space are made of. Imports nothing
 * of the server, and of {@code org.gridspace.wire} what reads and writes bytes.
 */
@NullMarked
package org.gridspace.server.bytes;

import org.jspecify.annotations.NullMarked;
