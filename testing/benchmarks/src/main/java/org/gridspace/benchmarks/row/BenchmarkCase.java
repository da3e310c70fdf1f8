package org.gridspace.benchmarks.row;

import java.util.Map;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * A benchmark case that is measured for each of several compared systems (peers).
 *
 * @param name the label in the table
 * @param measurements the measurement for each peer
 */
record BenchmarkCase(String name, Map<PeerName, RowRunner.Measurement> measurements) {}
