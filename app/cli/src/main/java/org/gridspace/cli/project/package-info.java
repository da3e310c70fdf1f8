/**
 * Creates starter Maven projects from the template project in this package's resources. May import the {@code outcome}
 * package and the Maven tools.
 */
@NullMarked
package org.gridspace.cli.project;

import org.jspecify.annotations.NullMarked;
