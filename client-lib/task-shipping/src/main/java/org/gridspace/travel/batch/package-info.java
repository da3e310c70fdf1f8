/**
 * Contains the task that applies the function of {@code GridExecutor.map} to a batch of elements. Masters create it,
 * and it runs on the task thread of a sandbox process. docs/internals/map.md describes the design.
 */
@Internal
@NullMarked
package org.gridspace.travel.batch;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
