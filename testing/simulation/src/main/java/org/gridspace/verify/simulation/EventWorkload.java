package org.gridspace.verify.simulation;

import java.rmi.RemoteException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jini.core.entry.Entry;
import net.jini.core.event.EventRegistration;
import net.jini.core.event.RemoteEvent;
import net.jini.core.lease.Lease;
import net.jini.space.AvailabilityEvent;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.verify.history.EventKind;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedEntry;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Simulated client activity that registers for events, continues to work, and finally writes a marker entry. When the
 * marker's event arrives, the events of all earlier changes must have been delivered.
 */
final class EventWorkload {
    /** Timeout in simulated time; longer than any fault that a session survives. */
    private static final long TIMEOUT_MILLIS = 120_000;

    private static final long MAX_POLL_MICROS = 50_000;

    private final ClientWorkloadLoop loop;
    private final SimulatedClient client;
    private final SimulationContext context;
    private final WorkloadProfile profile;
    private final List<Subscription> subscriptions = new ArrayList<>();

    EventWorkload(ClientWorkloadLoop loop, SimulatedClient client, SimulationContext context) {
        this.loop = loop;
        this.client = client;
        this.context = context;
        this.profile = context.profile();
    }

    /** An event registration and the entries that it has reported. */
    private final class Subscription {
        final RecordedRequest.Listen listen;

        @Nullable
        Lease lease;

        TypedSpace.@Nullable Watch watch;
        private long lastWatched;
        private final Set<Long> heard = new HashSet<>();

        Subscription(RecordedRequest.Listen listen) {
            this.listen = listen;
        }

        OperationResult register() throws Exception {
            if (listen.kind() == EventKind.VISIBLE
                    && listen.leaseMillis() == Lease.FOREVER
                    && context.kernel().percent(50)) {
                watch = client.space()
                        .typed()
                        .watch(
                                listen.keys().stream()
                                        .map(key -> Query.like(SimulatedEntry.with(key)))
                                        .toList(),
                                this::found);
                return new OperationResult.Registered(0);
            }
            EventRegistration registration = listen.kind() == EventKind.WRITTEN
                    ? client.space()
                            .notify(
                                    SimulatedEntry.with(listen.keys().get(0)),
                                    null,
                                    this::heard,
                                    listen.leaseMillis(),
                                    null)
                    : client.space()
                            .registerForAvailabilityEvent(
                                    listen.keys().stream()
                                            .map(SimulatedEntry::with)
                                            .toList(),
                                    null,
                                    listen.kind() == EventKind.VISIBLE,
                                    this::heard,
                                    listen.leaseMillis(),
                                    null);
            lease = registration.getLease();
            return new OperationResult.Registered(registration.getSequenceNumber());
        }

        private void heard(RemoteEvent event) throws RemoteException {
            if (isRedelivered() && context.kernel().percent(5)) {
                throw new RemoteException("simulated failure of an event listener");
            }
            try {
                boolean identifiesEntry = event instanceof AvailabilityEvent;
                Entry entry = identifiesEntry ? ((AvailabilityEvent) event).getEntry() : null;
                recordDelivery(
                        event.getSequenceNumber(),
                        entry == null ? 0 : SimulatedEntry.idOf(entry),
                        !identifiesEntry || ((AvailabilityEvent) event).isVisibilityTransition());
            } catch (net.jini.core.entry.UnusableEntryException e) {
                throw new IllegalStateException("a simulated client cannot read the entry that an event delivered", e);
            }
        }

        /**
         * Returns whether an event is redelivered if the listener throws. There is no redelivery after the registration
         * has ended.
         */
        private boolean isRedelivered() {
            return listen.leaseMillis() == Lease.FOREVER && !client.isFinished();
        }

        private void found(SimulatedEntry entry) {
            recordDelivery(++lastWatched, SimulatedEntry.idOf(entry), true);
        }

        private void recordDelivery(long sequence, long item, boolean visibility) {
            heard.add(item);
            context.recorder().delivered(client.number(), listen.registration(), sequence, item, visibility);
        }

        OperationResult end() throws Exception {
            if (watch != null) {
                watch.close();
                return new OperationResult.Unknown("did not wait for confirmation");
            } else if (lease != null) {
                lease.cancel();
            }
            return new OperationResult.Done();
        }
    }

    void run() {
        Subscription last = listen(profile.registration(true));
        if (context.kernel().percent(50)) {
            listen(profile.registration(false));
        }
        for (int left = 2 * profile.transactionLength();
                left > 0 && context.counters().takeStep();
                left--) {
            loop.think();
            loop.work();
        }
        loop.think();
        long deliveredUpTo = last == null ? 0 : awaitMarkerEvent(last);
        for (Subscription subscription : subscriptions) {
            long upTo = subscription.listen.leaseMillis() == Lease.FOREVER ? deliveredUpTo : 0;
            client.execute(new RecordedRequest.Unlisten(subscription.listen.registration(), upTo), subscription::end);
        }
    }

    private @Nullable Subscription listen(RecordedRequest.Listen listen) {
        var subscription = new Subscription(listen);
        if (!(client.execute(listen, subscription::register) instanceof OperationResult.Registered)) {
            return null;
        }
        subscriptions.add(subscription);
        return subscription;
    }

    /**
     * Writes a marker entry and waits for its event. Returns the position in the history up to which all changes must
     * have been reported, or 0 if the registrations may have ended.
     */
    private long awaitMarkerEvent(Subscription subscription) {
        long moment = context.recorder().now().order();
        RecordedEntry item = profile.item(subscription.listen.keys().get(0));
        OperationResult written =
                loop.execute(new JavaSpaceApi(client.space(), null), new RecordedRequest.Write(List.of(item), 0));
        if (!(written instanceof OperationResult.Done)) {
            return 0;
        }
        long deadline = context.kernel().nowMillis() + TIMEOUT_MILLIS;
        long pause = 500;
        while (!subscription.heard.contains(item.id()) || client.machine().hasPendingListenerCalls()) {
            if (context.kernel().nowMillis() > deadline) {
                return moment;
            }
            client.machine().sleep(pause);
            pause = Math.min(2 * pause, MAX_POLL_MICROS);
        }
        return moment;
    }
}
