package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.verify.history.EventDelivery;
import org.gridspace.verify.history.EventKind;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Checks the events of each registration. Sequence numbers must be consecutive in delivery order. Each event must
 * correspond to a change that happened, and no change may be reported more often than it happened. A change that
 * certainly happened while the registration existed must be reported before any later change. See the JavaSpaces
 * specification, JS.2.7.
 */
final class EventRules {
    private final History history;
    private final EntryVisibilityHistory changes;
    private final List<Violation> violations = new ArrayList<>();

    /** A registration, the events delivered to it and the operation that cancelled it. */
    private static final class Registration {
        final Operation operation;
        final RecordedRequest.Listen listen;
        final List<EventDelivery> delivered = new ArrayList<>();

        @Nullable
        Operation end;

        Registration(Operation operation, RecordedRequest.Listen listen) {
            this.operation = operation;
            this.listen = listen;
        }

        boolean covers(EntryVisibilityHistory.Change change) {
            return listen.keys().contains(change.item().key())
                    && (listen.kind() != EventKind.WRITTEN || !change.isReturn())
                    && change.from() > operation.responded().order();
        }
    }

    EventRules(History history, EntryVisibilityHistory changes) {
        this.history = history;
        this.changes = changes;
    }

    List<Violation> violations() {
        Map<Long, Registration> registrations = new HashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof RecordedRequest.Listen listen) {
                registrations.put(listen.registration(), new Registration(operation, listen));
            } else if (operation.action() instanceof RecordedRequest.Unlisten end
                    && registrations.containsKey(end.registration())) {
                registrations.get(end.registration()).end = operation;
            }
        }
        for (EventDelivery delivery : history.deliveries()) {
            Registration registration = registrations.get(delivery.registration());
            if (registration != null) {
                registration.delivered.add(delivery);
            }
        }
        registrations.values().stream()
                .sorted((one, other) -> Integer.compare(one.operation.number(), other.operation.number()))
                .forEach(this::check);
        return violations;
    }

    private void check(Registration registration) {
        if (!(registration.operation.result() instanceof OperationResult.Registered registered)) {
            return;
        }
        long last = registered.sequence();
        for (EventDelivery delivery : registration.delivered) {
            if (delivery.sequence() != ++last) {
                add(registration, "received event " + delivery.sequence() + " but expected event " + last);
                return;
            }
        }
        if (registration.listen.kind() == EventKind.WRITTEN) {
            checkCount(registration, registered.sequence());
        } else {
            checkEach(registration);
        }
    }

    /** Checks only the number of events, because these events do not identify the entry that was written. */
    private void checkCount(Registration registration, long first) {
        long invoked = registration.operation.invoked().order();
        for (EventDelivery delivery : registration.delivered) {
            long maximum = changes.appearances(
                    registration.listen.keys(), invoked, delivery.at().order());
            if (delivery.sequence() - first > maximum) {
                add(
                        registration,
                        "event " + delivery.sequence() + " reports a write, but the number of writes was at most "
                                + maximum);
                return;
            }
        }
        long minimum = due(registration).count();
        if (registration.delivered.size() < minimum) {
            add(
                    registration,
                    "there were " + minimum + " writes but only " + registration.delivered.size() + " events");
        }
    }

    /** Returns the changes that certainly happened and whose events must have been delivered by now. */
    private Stream<EntryVisibilityHistory.Change> due(Registration registration) {
        long heard = registration.end != null && registration.end.action() instanceof RecordedRequest.Unlisten end
                ? end.heardUpTo()
                : 0;
        return changes.certain().stream().filter(change -> registration.covers(change) && change.to() < heard);
    }

    private void checkEach(Registration registration) {
        List<EntryVisibilityHistory.Change> awaited = new ArrayList<>(changes.certain());
        awaited.removeIf(change -> change.isReturn() || !registration.covers(change));
        Map<Long, Integer> times = new HashMap<>();
        for (EventDelivery delivery : registration.delivered) {
            int time = times.merge(delivery.item(), 1, Integer::sum);
            EntryVisibilityHistory.Change appearance = changes.appearance(delivery.item());
            if (appearance == null || time > maxEvents(registration, delivery, appearance)) {
                add(
                        registration,
                        "an event reported entry #" + delivery.item() + (time == 1 ? "" : " again")
                                + " although nothing had happened to the entry");
                return;
            }
            awaited.removeIf(change -> change.item().id() == delivery.item());
            for (EntryVisibilityHistory.Change change : awaited) {
                if (change.to() < appearance.from()) {
                    add(
                            registration,
                            "an event reported entry #" + delivery.item() + " but none reported #"
                                    + change.item().id() + ", which became visible earlier");
                    return;
                }
            }
        }
        Map<Long, Integer> due = new HashMap<>();
        due(registration).forEach(change -> due.merge(change.item().id(), 1, Integer::sum));
        due.forEach((item, minimum) -> {
            if (times.getOrDefault(item, 0) < minimum) {
                add(
                        registration,
                        "entry #" + item + " became visible " + minimum + " times but was reported "
                                + times.getOrDefault(item, 0) + " times");
            }
        });
    }

    /** Returns the maximum number of events that an entry can have caused by the time of a delivery. */
    private long maxEvents(
            Registration registration, EventDelivery delivery, EntryVisibilityHistory.Change appearance) {
        long before = delivery.at().order();
        boolean releases = registration.listen.kind() == EventKind.AVAILABLE;
        if (!registration.listen.keys().contains(appearance.item().key())
                || appearance.from() > before
                || !delivery.visibility() && !releases) {
            return 0;
        }
        boolean appeared = appearance.to() > registration.operation.invoked().order();
        return (appeared ? 1 : 0) + changes.returns(appearance.item(), releases, before);
    }

    private void add(Registration registration, String explanation) {
        violations.add(new Violation(
                Violation.Kind.EVENTS,
                "registration r" + registration.listen.registration() + ": " + explanation,
                List.of(registration.operation.number())));
    }
}
