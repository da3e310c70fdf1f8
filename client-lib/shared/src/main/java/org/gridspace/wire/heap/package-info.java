/**
 * What the ways to a space's heaps have in common, of programs and of tasks alike. No state. May import {@code org.gridspace.wire},
 * {@code org.gridspace.vocabulary} and {@code org.gridspace.task.heap} only.
 */
@NullMarked
package org.gridspace.wire.heap;

import org.jspecify.annotations.NullMarked;
