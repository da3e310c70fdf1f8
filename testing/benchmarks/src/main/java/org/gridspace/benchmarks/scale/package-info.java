/**
 * The scale rows of {@code gridspace bench}, which run hundreds of nodes in a few processes on the loopback interface.
 * One thread drives a {@link org.gridspace.benchmarks.scale.SimulatedGrid}. Linux counts its connections, threads and
 * bytes. Imports {@code process}, {@code peer}, {@code order}, {@code report} and the Gridspace services.
 */
@NullMarked
package org.gridspace.benchmarks.scale;

import org.jspecify.annotations.NullMarked;
