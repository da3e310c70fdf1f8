/** A look into spaces with a browser: where they are found. {@code http} shows what {@code sight} sees in the sentences of {@code words}. */
@NullMarked
package org.gridspace.viewer;

import org.jspecify.annotations.NullMarked;
