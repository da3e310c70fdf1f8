/**
 * The one form in which all parts of this library state a problem or a verdict. Contains only immutable data.
 */
@Internal
@NullMarked
package org.gridspace.admin.finding;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
