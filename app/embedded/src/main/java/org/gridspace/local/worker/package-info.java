/**
 * The worker process of an embedded grid: its class path, its policy, and its supervision on this machine. One daemon thread supervises the
 * process, and another reads its output. This package may import every role, but no other package of this module.
 */
@NullMarked
package org.gridspace.local.worker;

import org.jspecify.annotations.NullMarked;
