/**
 * Entries that the client keeps in a space for its own purposes. A space recognizes them by the name of this package, and shows
 * them only to queries that name their class. The names of the classes and fields are stored.
 */
@Internal
@NullMarked
package org.gridspace.bookkeeping;

import org.gridspace.annotation.Internal;
import org.jspecify.annotations.NullMarked;
