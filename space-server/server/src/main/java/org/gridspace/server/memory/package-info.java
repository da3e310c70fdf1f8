/**
 * How much this process's heap still takes, and what becomes of errors that a thread would survive. Confined to one thread unless a
 * class says otherwise; imports nothing of ours.
 */
@NullMarked
package org.gridspace.server.memory;

import org.jspecify.annotations.NullMarked;
