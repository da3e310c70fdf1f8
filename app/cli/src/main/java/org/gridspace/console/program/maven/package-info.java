/**
 * Libraries of a program from Maven's repositories. The only package that names Maven's classes, which lie off the class path: {@code ToolLoader} loads both.
 */
@NullMarked
package org.gridspace.console.program.maven;

import org.jspecify.annotations.NullMarked;
