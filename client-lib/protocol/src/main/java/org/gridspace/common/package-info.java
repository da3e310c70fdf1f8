/**
 * Small utilities that all parts of Gridspace share: parsers for sizes and durations, exponential backoff, rate
 * limits, hashes and daemon threads. Imports nothing else of Gridspace.
 */
@Internal
@NullMarked
package org.gridspace.common;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
