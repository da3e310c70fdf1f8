/**
 * The files through which commands find the grids that this user's programs have started for themselves. One daemon
 * thread per grid keeps its record current. This package imports no other part of the embedded grid.
 */
@NullMarked
package org.gridspace.local.registry;

import org.jspecify.annotations.NullMarked;
