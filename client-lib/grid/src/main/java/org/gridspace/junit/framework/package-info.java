/** The hook through which a framework's test support takes part in a {@code GridTest}. It needs no JUnit. */
@Internal
@NullMarked
package org.gridspace.junit.framework;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
