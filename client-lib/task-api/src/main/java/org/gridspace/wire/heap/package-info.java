/**
 * Code that programs and tasks both use to access the shared heaps in a space. Stateless. This package may import only
 * {@code org.gridspace.wire}, {@code org.gridspace.vocabulary} and {@code org.gridspace.task.heap}.
 */
@Internal
@NullMarked
package org.gridspace.wire.heap;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
