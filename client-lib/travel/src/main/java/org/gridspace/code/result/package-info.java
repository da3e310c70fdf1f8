/** Makes objects of the program's plain classes from what a sandbox says about them. Reads bytes of strangers: which classes it may make is decided by whoever reads. */
@NullMarked
package org.gridspace.code.result;

import org.jspecify.annotations.NullMarked;
