/**
 * Resolves and installs Maven artifacts. This is the only package that refers to Maven's classes, which are not on the
 * class path; the class loader for tools loads both this package and those classes.
 */
@NullMarked
package org.gridspace.cli.program.maven;

import org.jspecify.annotations.NullMarked;
