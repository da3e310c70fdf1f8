/**
 * A client process of a trial with real processes: does what it is ordered to on its standard input, through the client library as any
 * program, and tells on its standard output what it asked and what it was answered. Each lane has a thread of its own. Knows nothing of who judges.
 */
@NullMarked
package org.gridspace.verify.client;

import org.jspecify.annotations.NullMarked;
