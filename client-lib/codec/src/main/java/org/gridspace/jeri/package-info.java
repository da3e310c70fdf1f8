/**
 * Remote calls over JERI with strangers: what may be exported where, and of which classes a proxy may consist that somebody else has
 * sent. Imports nothing of ours.
 */
@NullMarked
package org.gridspace.jeri;

import org.jspecify.annotations.NullMarked;
