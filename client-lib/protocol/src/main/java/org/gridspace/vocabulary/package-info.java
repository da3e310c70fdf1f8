/**
 * What a space and its clients speak of, below the protocol and the engine alike: both mean the same by it, and neither translates. Immutable.
 * What is stored or travels of it is a number that never changes. May import {@code org.gridspace.entry} only.
 */
@NullMarked
package org.gridspace.vocabulary;

import org.jspecify.annotations.NullMarked;
