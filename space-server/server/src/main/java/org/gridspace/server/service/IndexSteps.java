package org.gridspace.server.service;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.ServiceCommand;

/**
 * Logs the steps that extend the indexes for claims with groups. Only one step is in flight at a time, so other requests wait for
 * no more than one. An instance serves one term, and is confined to the service's thread.
 */
final class IndexSteps {
    private final SpaceService service;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isInFlight;

    IndexSteps(SpaceService service) {
        this.service = service;
    }

    /** Runs {@code retry} after this step, or after the one that is in flight already. The callers take turns. */
    void await(ServiceCommand.ExtendIndex step, Runnable retry) {
        if (isInFlight) {
            waiting.add(retry);
            return;
        }
        isInFlight = true;
        service.submit(
                step,
                (outcome, now) -> service.schedule(0, () -> {
                    List<Runnable> others = List.copyOf(waiting);
                    waiting.clear();
                    isInFlight = false;
                    others.forEach(Runnable::run);
                    retry.run();
                }));
    }
}
