/** For the tests of programs that use a grid, with JUnit 5, which they bring. */
@NullMarked
package org.gridspace.junit;

import org.jspecify.annotations.NullMarked;
