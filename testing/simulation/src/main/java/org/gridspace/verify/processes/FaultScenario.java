package org.gridspace.verify.processes;

import java.io.IOException;
import java.util.List;

/** Defines the client workload and the faults of one round of a {@link FaultCampaign}. Confined to one thread. */
interface FaultScenario {
    /**
     * Runs the scenario.
     *
     * @return the service interruption of each client, in milliseconds
     * @throws ServiceFailureException if a client is not served correctly or in time
     */
    List<Long> run() throws IOException, InterruptedException;
}
