/**
 * The checker against real processes and the real log: a tracker, hosts and clients are started as processes, each host as a machine of its own where
 * the rights are there, and are killed, stopped and cut off while clients work. What the clients tell is judged round by round. Runs on the caller's
 * thread; a thread for each client reads what it tells.
 */
@NullMarked
package org.gridspace.verify.processes;

import org.jspecify.annotations.NullMarked;
