package org.gridspace.benchmarks.client;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jini.core.event.EventRegistration;
import net.jini.core.event.RemoteEvent;
import net.jini.core.event.RemoteEventListener;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Creates {@code count} event registrations, each for a different key. The registrations last until the process exits.
 */
final class RegistrationWorkload implements Workload {
    private final List<EventRegistration> registered = new ArrayList<>();

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        JavaSpace05 space = server.space();
        for (long i = 0; i < request.get("count"); i++) {
            registered.add(space.notify(PayloadEntry.template("announced-", i), null, new Deaf(), Lease.FOREVER, null));
        }
        return Map.of();
    }

    /** A listener for entries that are never written. */
    private static final class Deaf implements RemoteEventListener, Serializable {
        private static final long serialVersionUID = 1;

        @Override
        public void notify(RemoteEvent event) {
            throw new IllegalStateException("received an event for an entry that was never written");
        }
    }
}
