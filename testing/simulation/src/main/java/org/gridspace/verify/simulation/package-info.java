/**
 * A deterministic simulation of a space and its clients. The production engine, service, sessions and wire codec run on
 * a simulated command log, network and clock. A seed decides when to inject any behavior that the {@code CommandLog}
 * contract or a real network allows, and the same seed always produces an identical history.
 *
 * <p>Only one thread of a simulation runs at a time, and all objects in this package are confined to their simulation.
 * The package may import the histories, the claim workload, the wire protocol and the server, but never the checker.
 */
@NullMarked
package org.gridspace.verify.simulation;

import org.jspecify.annotations.NullMarked;
