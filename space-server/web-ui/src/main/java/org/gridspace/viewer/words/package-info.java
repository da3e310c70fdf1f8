/** What a space tells, in sentences: the same for the browser, the terminal and programs. Static functions and data. */
@NullMarked
package org.gridspace.viewer.words;

import org.jspecify.annotations.NullMarked;
