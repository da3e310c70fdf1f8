/**
 * Lets the module {@code gridspace.client} implement JUnit's interfaces. Java links a class only if its module reads those of its direct
 * supertypes, and no descriptor can require a JUnit that is on the class path. This jar is an automatic module, which reads everything.
 * Starts no threads and imports no other Gridspace package.
 */
@NullMarked
package org.gridspace.river.junit;

import org.jspecify.annotations.NullMarked;
