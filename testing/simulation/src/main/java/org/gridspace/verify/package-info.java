/**
 * {@code gridspace verify}: lives through seeds and tells what came of them. Confined to the calling thread.
 */
@NullMarked
package org.gridspace.verify;

import org.jspecify.annotations.NullMarked;
