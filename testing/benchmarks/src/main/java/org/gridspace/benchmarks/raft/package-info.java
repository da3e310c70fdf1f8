/**
 * The Raft library alone, as a peer: servers that keep messages and apply nothing. Its threads are the library's; imports nothing of ours.
 */
@NullMarked
package org.gridspace.benchmarks.raft;

import org.jspecify.annotations.NullMarked;
