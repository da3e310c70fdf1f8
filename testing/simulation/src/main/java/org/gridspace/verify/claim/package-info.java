/**
 * The workloads of claims, conditions, groups and limits, which both simulated and real clients run in their own
 * threads. The package may import {@code org.gridspace.verify.history} and the client library, but never the checker.
 */
@NullMarked
package org.gridspace.verify.claim;

import org.jspecify.annotations.NullMarked;
