/**
 * Tracks requests to heaps of shared objects, and limits the classes that are read from them. This package may import
 * {@code org.gridspace.client.session} and lower layers.
 */
@Internal
@NullMarked
package org.gridspace.client.heap;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
