/**
 * The node: a machine's tracker, relay, space and worker in one process that runs all day, and keeps them as its settings say. One thread starts and ends them;
 * orders come on threads of their own. Knows nothing of the command line.
 */
@NullMarked
package org.gridspace.console.node;

import org.jspecify.annotations.NullMarked;
