/**
 * The workload of claims, delayed entries and dead entries, which both simulated and real clients run in their own
 * threads. The package may import {@code org.gridspace.verify.history} and the client library, but never the checker.
 */
@NullMarked
package org.gridspace.verify.claim;

import org.jspecify.annotations.NullMarked;
