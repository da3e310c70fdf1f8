/**
 * Makes the Maven projects that programs begin with, from the files in the resources of this package, which are a project themselves. May import how a
 * command ends and what speaks with Maven.
 */
@NullMarked
package org.gridspace.console.project;

import org.jspecify.annotations.NullMarked;
