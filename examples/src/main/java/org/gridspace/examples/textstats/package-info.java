/** Counts the lines and words of one large text file. */
@NullMarked
package org.gridspace.examples.textstats;

import org.jspecify.annotations.NullMarked;
