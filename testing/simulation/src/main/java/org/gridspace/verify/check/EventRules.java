package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.EventKind;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;
import org.gridspace.verify.history.Telling;
import org.jspecify.annotations.Nullable;

/**
 * What must hold of each registration: its events have numbers without a gap, in the order in which they are told; what is told has happened, and as often;
 * and what has certainly happened while the registration was there is told before whatever happened after it. JavaSpaces specification, JS.2.7.
 */
final class EventRules {
    private final History history;
    private final Changes changes;
    private final List<Violation> violations = new ArrayList<>();

    /** A registration with what became of it. */
    private static final class Ear {
        final Operation operation;
        final Action.Listen listen;
        final List<Telling> told = new ArrayList<>();

        @Nullable
        Operation end;

        Ear(Operation operation, Action.Listen listen) {
            this.operation = operation;
            this.listen = listen;
        }

        boolean hears(Changes.Change change) {
            return listen.keys().contains(change.item().key())
                    && (listen.kind() != EventKind.WRITTEN || !change.isReturn())
                    && change.from() > operation.responded().order();
        }
    }

    EventRules(History history, Changes changes) {
        this.history = history;
        this.changes = changes;
    }

    List<Violation> violations() {
        Map<Long, Ear> ears = new HashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof Action.Listen listen) {
                ears.put(listen.registration(), new Ear(operation, listen));
            } else if (operation.action() instanceof Action.Unlisten end && ears.containsKey(end.registration())) {
                ears.get(end.registration()).end = operation;
            }
        }
        for (Telling telling : history.tellings()) {
            Ear ear = ears.get(telling.registration());
            if (ear != null) {
                ear.told.add(telling);
            }
        }
        ears.values().stream()
                .sorted((one, other) -> Integer.compare(one.operation.number(), other.operation.number()))
                .forEach(this::check);
        return violations;
    }

    private void check(Ear ear) {
        if (!(ear.operation.result() instanceof Result.Registered registered)) {
            return;
        }
        long last = registered.sequence();
        for (Telling telling : ear.told) {
            if (telling.sequence() != ++last) {
                add(ear, "event " + telling.sequence() + " comes where event " + last + " is due");
                return;
            }
        }
        if (ear.listen.kind() == EventKind.WRITTEN) {
            checkNumber(ear, registered.sequence());
        } else {
            checkEach(ear);
        }
    }

    /** Events that don't say what was written can only be counted. */
    private void checkNumber(Ear ear, long first) {
        long invoked = ear.operation.invoked().order();
        for (Telling telling : ear.told) {
            long most =
                    changes.appearances(ear.listen.keys(), invoked, telling.at().order());
            if (telling.sequence() - first > most) {
                add(ear, "event " + telling.sequence() + " tells of a write, and there were only " + most);
                return;
            }
        }
        long least = due(ear).count();
        if (ear.told.size() < least) {
            add(ear, "there were " + least + " writes, and only " + ear.told.size() + " events");
        }
    }

    /** What has certainly happened, and has had its time to be told. */
    private Stream<Changes.Change> due(Ear ear) {
        long heard = ear.end != null && ear.end.action() instanceof Action.Unlisten end ? end.heardUpTo() : 0;
        return changes.certain().stream().filter(change -> ear.hears(change) && change.to() < heard);
    }

    private void checkEach(Ear ear) {
        List<Changes.Change> awaited = new ArrayList<>(changes.certain());
        awaited.removeIf(change -> change.isReturn() || !ear.hears(change));
        Map<Long, Integer> times = new HashMap<>();
        for (Telling telling : ear.told) {
            int time = times.merge(telling.item(), 1, Integer::sum);
            Changes.Change appearance = changes.appearance(telling.item());
            if (appearance == null || time > possible(ear, telling, appearance)) {
                add(
                        ear,
                        "it is told of entry #" + telling.item() + (time == 1 ? "" : " again")
                                + " when nothing had happened to that");
                return;
            }
            awaited.removeIf(change -> change.item().id() == telling.item());
            for (Changes.Change change : awaited) {
                if (change.to() < appearance.from()) {
                    add(
                            ear,
                            "it is told of entry #" + telling.item() + " and not of #"
                                    + change.item().id() + ", which came before");
                    return;
                }
            }
        }
        Map<Long, Integer> due = new HashMap<>();
        due(ear).forEach(change -> due.merge(change.item().id(), 1, Integer::sum));
        due.forEach((item, least) -> {
            if (times.getOrDefault(item, 0) < least) {
                add(ear, "entry #" + item + " came " + least + " times, and it is told " + times.getOrDefault(item, 0));
            }
        });
    }

    /** How often an entry may have come by then. */
    private long possible(Ear ear, Telling telling, Changes.Change appearance) {
        long before = telling.at().order();
        boolean releases = ear.listen.kind() == EventKind.AVAILABLE;
        if (!ear.listen.keys().contains(appearance.item().key())
                || appearance.from() > before
                || !telling.visibility() && !releases) {
            return 0;
        }
        boolean appeared = appearance.to() > ear.operation.invoked().order();
        return (appeared ? 1 : 0) + changes.returns(appearance.item(), releases, before);
    }

    private void add(Ear ear, String explanation) {
        violations.add(new Violation(
                Violation.Kind.EVENTS,
                "registration r" + ear.listen.registration() + ": " + explanation,
                List.of(ear.operation.number())));
    }
}
