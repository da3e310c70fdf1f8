/**
 * Derives the {@link org.gridspace.discovery.SpaceDemand} of a space from its entries. The space's thread only counts
 * entries, in {@link org.gridspace.server.demand.DemandMonitor}. Another thread decodes the jobs, verifies their
 * signatures and decides what to publish. Of the server's packages, this one imports only the engine.
 */
@NullMarked
package org.gridspace.server.demand;

import org.jspecify.annotations.NullMarked;
