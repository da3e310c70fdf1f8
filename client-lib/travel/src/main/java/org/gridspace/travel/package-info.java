/**
 * What a master, a worker and a child process say to one another of a program on its way: which parts its class path has. Imports the JDK alone, as every child has it.
 */
@NullMarked
package org.gridspace.travel;

import org.jspecify.annotations.NullMarked;
