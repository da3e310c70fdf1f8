/**
 * Starts workers through commands such as {@code ssh} and {@code srun}, and carries their connections over those commands' standard input
 * and output. See {@code docs/internals/launching.md}.
 *
 * <p>{@code LaunchedWorkerMain} runs on a worker's machine, {@code Tunnel} on both sides, and the rest in the program. One thread per grid
 * decides when workers start and end. Each worker has threads for its pipes, and two for each connection.
 *
 * <p>This package may import every role and {@code local.worker}, but not {@code local}.
 */
@NullMarked
package org.gridspace.local.launch;

import org.jspecify.annotations.NullMarked;
