/**
 * The console of a grid that runs in a user's program. Such a program has neither Apache Ratis nor a logging library, so
 * the code that this package reaches must not use them.
 */
@NullMarked
package org.gridspace.webui.local;

import org.jspecify.annotations.NullMarked;
