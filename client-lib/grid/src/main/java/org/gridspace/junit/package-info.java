/** JUnit 5 support for testing programs that use a grid. The program's own build must provide JUnit. */
@Internal
@NullMarked
package org.gridspace.junit;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
