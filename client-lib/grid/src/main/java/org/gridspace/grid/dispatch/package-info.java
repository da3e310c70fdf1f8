/**
 * The master's side of a job whose tasks are granted: reads the workers' offers, picks, reconsiders, and decides which result counts. {@code
 * docs/design/scheduling.md} has the reasons.
 *
 * <p>All but {@link org.gridspace.grid.dispatch.Dispatcher} is guarded by that. May import {@code job}, {@code client} and below; not {@code grid}.
 */
@NullMarked
package org.gridspace.grid.dispatch;

import org.jspecify.annotations.NullMarked;
