/**
 * Runs a user's program in this process, as {@code java} would: either a jar, or a source file that is compiled in
 * memory. May import the {@code outcome} package and the client library's classes for weaving, digests and files, but nothing else of the product.
 */
@NullMarked
package org.gridspace.cli.program;

import org.jspecify.annotations.NullMarked;
