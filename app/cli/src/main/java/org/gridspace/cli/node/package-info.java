/**
 * Contains the node, a long-running process that runs a machine's tracker, relay, space and worker according to its
 * settings. One thread starts and stops these services; admin commands arrive on separate threads. Does not depend on
 * the command classes.
 */
@NullMarked
package org.gridspace.cli.node;

import org.jspecify.annotations.NullMarked;
