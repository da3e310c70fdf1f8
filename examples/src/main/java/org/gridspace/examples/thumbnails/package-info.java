/** Makes a thumbnail of each picture in a folder. */
@NullMarked
package org.gridspace.examples.thumbnails;

import org.jspecify.annotations.NullMarked;
