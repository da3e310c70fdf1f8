/**
 * What clients of a space did and saw, on one time line, for a checker to judge: operations with their invocations and responses, unknown
 * outcomes included. Immutable values; imports nothing of ours.
 */
@NullMarked
package org.gridspace.verify.history;

import org.jspecify.annotations.NullMarked;
