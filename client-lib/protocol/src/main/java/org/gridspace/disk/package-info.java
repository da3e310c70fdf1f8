/** What the processes of a machine share on disk. On the caller's thread. Imports nothing of ours. */
@NullMarked
package org.gridspace.disk;

import org.jspecify.annotations.NullMarked;
