/**
 * Decides which classes are accepted in data from untrusted workers. Used by masters and by sandbox processes, on any
 * thread. docs/internals/object-graphs.md describes the rules.
 */
@Internal
@NullMarked
package org.gridspace.travel.allow;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
