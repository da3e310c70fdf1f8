/**
 * Programs of the user's that run in this process, as {@code java} would run them: a jar, or a source file that is compiled in memory. May import how a
 * command ends and what weaves lambdas, nothing else of the product.
 */
@NullMarked
package org.gridspace.console.program;

import org.jspecify.annotations.NullMarked;
