package org.gridspace.verify.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;

/** Faulty replicas and clients that violate the guarantees of shared objects. */
final class HeapMutants {
    private static final long FAR = 4_000_000_000L;

    private static final long LONG_MILLIS = 100_000_000;

    private HeapMutants() {}

    static Map<String, DefectInjectionHooks> all() {
        Map<String, DefectInjectionHooks> all = new LinkedHashMap<>();
        all.put("an answer forgets a changed object", Mutants.replica(ForgetsNews::new));
        all.put("an answer has an old field", Mutants.replica(ForgetsParts::new));
        all.put("a monitor is granted while somebody is in it", Mutants.replica(GrantsTwice::new));
        all.put("a late write is accepted", Mutants.replica(AcceptsLateWrites::new));
        all.put("a repeated step is done again: no receipts", Mutants.replica(ForgetsReceipts::new));
        all.put("half of a step is done", asks((step, sometimes) -> sometimes ? without(step, true, false) : step));
        all.put("signals at monitors are forgotten", asks((step, sometimes) -> without(step, false, true)));
        all.put("deadlocks aren't seen", asks((step, sometimes) -> patient(step)));
        all.put("a signal is lost with the session that had it", Mutants.replica(BuriesSignals::new));
        all.put("whoever would wait is refused for a deadlock", Mutants.replica(SeesDeadlocks::new));
        all.put("what belongs to a session stays after its end", asks((step, sometimes) -> unbound(step)));
        all.put("a client says that it knows more than it does", new DefectInjectionHooks() {
            @Override
            public boolean mutatesRequests() {
                return true;
            }

            @Override
            public List<Request> mutateRequest(Request request, boolean again) {
                return request instanceof HeapRequest.Sync sync && sync.step().epoch() != 0
                        ? List.of(new HeapRequest.Sync(
                                sync.sequence(),
                                knowing(sync.step(), sync.step().epoch() + 1)))
                        : List.of(request);
            }
        });
        return all;
    }

    private static HeapStep with(
            HeapStep step,
            List<Long> held,
            List<HeapChange> changes,
            List<HeapStep.Signal> signals,
            HeapStep.Wait then) {
        return new HeapStep(
                step.heap(),
                step.leaseMillis(),
                step.epoch(),
                held,
                changes,
                signals,
                step.releases(),
                then,
                step.wanted());
    }

    private static HeapStep knowing(HeapStep step, long epoch) {
        return new HeapStep(
                step.heap(),
                step.leaseMillis(),
                epoch,
                step.held(),
                step.changes(),
                step.signals(),
                step.releases(),
                step.then(),
                step.wanted());
    }

    /** Returns a copy of the step without its first write, or without its signals. */
    private static HeapStep without(HeapStep step, boolean change, boolean signals) {
        var changes = new ArrayList<>(step.changes());
        for (int i = 0; change && i < changes.size(); i++) {
            if (changes.get(i) instanceof HeapChange.Written) {
                changes.remove(i);
                break;
            }
        }
        return with(step, step.held(), changes, signals ? List.of() : step.signals(), step.then());
    }

    private static HeapStep patient(HeapStep step) {
        return step.then() instanceof HeapStep.Enter enter && enter.timeoutMillis() == Long.MAX_VALUE
                ? with(step, step.held(), step.changes(), step.signals(), new HeapStep.Enter(enter.node(), LONG_MILLIS))
                : step;
    }

    private static HeapStep unbound(HeapStep step) {
        List<HeapChange> changes = new ArrayList<>();
        for (HeapChange change : step.changes()) {
            List<HeapPart> parts = change.parts().stream()
                    .map(part -> new HeapPart(part.at(), part.bytes()))
                    .toList();
            changes.add(
                    change instanceof HeapChange.Made made
                            ? new HeapChange.Made(made.node(), made.kind(), made.type(), made.length(), parts)
                            : new HeapChange.Written(change.node(), parts));
        }
        return with(step, step.held(), changes, step.signals(), step.then());
    }

    /** Returns a mutant that executes a modified step instead of the requested one. */
    private static DefectInjectionHooks asks(BiFunction<HeapStep, Boolean, HeapStep> defect) {
        return Mutants.replica(honest -> new Mutants.Honest(honest) {
            @Override
            public CommandOutcome apply(Command command, long nowMillis) {
                return Mutants.asked(command) instanceof HeapRequest.Sync sync
                        ? super.apply(
                                Mutants.origin(command)
                                        .asks(n -> new HeapRequest.Sync(
                                                n, defect.apply(sync.step(), Mutants.sometimes(command)))),
                                nowMillis)
                        : super.apply(command, nowMillis);
            }
        });
    }

    /** Alters the heap updates in replies to requests that do not block. */
    private static class Retells extends Mutants.Honest {
        private final UnaryOperator<List<HeapNews.Node>> defect;

        Retells(CommandLog.Replica honest, UnaryOperator<List<HeapNews.Node>> defect) {
            super(honest);
            this.defect = defect;
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (Mutants.asked(command) instanceof HeapRequest.Sync sync
                    && outcome instanceof CommandOutcome.Synced synced
                    && Mutants.sometimes(command)) {
                HeapNews news = synced.news();
                return new CommandOutcome.Synced(new HeapNews(
                        news.token(),
                        news.signalled(),
                        news.epoch(),
                        news.all(),
                        defect.apply(news.nodes()),
                        news.recalls()));
            }
            return outcome;
        }
    }

    private static final class ForgetsNews extends Retells {
        ForgetsNews(CommandLog.Replica honest) {
            super(
                    honest,
                    nodes -> nodes.stream()
                            .filter(node -> node.node() > SharedHeapLayout.OBJECTS)
                            .toList());
        }
    }

    private static final class ForgetsParts extends Retells {
        ForgetsParts(CommandLog.Replica honest) {
            super(honest, nodes -> nodes.stream().map(ForgetsParts::less).toList());
        }

        private static HeapNews.Node less(HeapNews.Node node) {
            return node instanceof HeapNews.Changed changed && changed.parts().size() > 1
                    ? new HeapNews.Changed(
                            changed.node(),
                            changed.version(),
                            changed.since(),
                            changed.length(),
                            changed.parts().subList(1, changed.parts().size()))
                    : node;
        }
    }

    /** Releases a monitor on its owner's behalf as soon as another session requests it. */
    private static final class GrantsTwice extends Mutants.Honest {
        private final Map<Long, Long> inside = new HashMap<>();
        private final Map<Long, Long> tokens = new HashMap<>();
        private long next = FAR;

        GrantsTwice(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (!(Mutants.asked(command) instanceof HeapRequest.Sync sync)
                    || !(sync.step().then() instanceof HeapStep.Enter enter)) {
                return super.apply(command, nowMillis);
            }
            Long holder = inside.get(enter.node());
            long token = tokens.getOrDefault(enter.node(), 0L);
            if (holder != null && holder != command.session()) {
                var leave = new HeapStep(
                        sync.step().heap(),
                        0,
                        0,
                        List.of(token),
                        List.of(),
                        List.of(),
                        List.of(new HeapStep.Monitor(enter.node(), token)),
                        new HeapStep.Nothing(),
                        List.of());
                super.apply(new Command.Origin(holder, ++next).asks(n -> new HeapRequest.Sync(n, leave)), nowMillis);
            }
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (outcome instanceof CommandOutcome.Synced synced && synced.news().token() != 0) {
                inside.put(enter.node(), command.session());
                tokens.put(enter.node(), synced.news().token());
            }
            return outcome;
        }
    }

    private static final class AcceptsLateWrites extends Mutants.Honest {
        AcceptsLateWrites(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (Mutants.asked(command) instanceof HeapRequest.Sync sync
                    && outcome instanceof CommandOutcome.Refused refused
                    && refused.reason() == Refusal.LOCK_LOST
                    && sync.step().then() instanceof HeapStep.Nothing) {
                HeapStep changes =
                        with(sync.step(), List.of(), sync.step().changes(), List.of(), new HeapStep.Nothing());
                var late = new HeapStep(
                        changes.heap(),
                        changes.leaseMillis(),
                        changes.epoch(),
                        List.of(),
                        changes.changes(),
                        List.of(),
                        List.of(),
                        changes.then(),
                        changes.wanted());
                return super.apply(Mutants.origin(command).asks(n -> new HeapRequest.Sync(n, late)), nowMillis);
            }
            return outcome;
        }
    }

    /** Delays a signal until its sender leaves the monitor, and drops it if the longest waiter is gone by then. */
    private static final class BuriesSignals extends Mutants.Honest {
        private final Map<Long, Deque<Long>> waiting = new HashMap<>();
        private final Map<Long, Long> due = new HashMap<>();
        private long next = FAR;

        BuriesSignals(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (!(Mutants.asked(command) instanceof HeapRequest.Sync sync)) {
                return super.apply(command, nowMillis);
            }
            HeapStep step = sync.step();
            var signals = new ArrayList<HeapStep.Signal>();
            for (HeapStep.Signal signal : step.signals()) {
                Deque<Long> line = waiting.getOrDefault(signal.node(), new ArrayDeque<>());
                if (signal.all() || line.isEmpty() || !step.releases().isEmpty()) {
                    signals.add(signal);
                } else {
                    due.put(signal.node(), line.remove());
                }
            }
            for (HeapStep.Monitor monitor : step.releases()) {
                Long session = due.remove(monitor.node());
                if (session != null && isThere(session, step, nowMillis)) {
                    signals.add(new HeapStep.Signal(monitor.node(), false));
                }
            }
            CommandOutcome outcome = super.apply(
                    Mutants.origin(command)
                            .asks(n -> new HeapRequest.Sync(
                                    n, with(step, step.held(), step.changes(), signals, step.then()))),
                    nowMillis);
            if (step.then() instanceof HeapStep.Await await && outcome instanceof CommandOutcome.Blocked) {
                waiting.computeIfAbsent(await.monitor().node(), any -> new ArrayDeque<>())
                        .add(command.session());
            }
            return outcome;
        }

        private boolean isThere(long session, HeapStep step, long nowMillis) {
            var reading = new HeapReading(step.heap(), 1, 0, 0, 0);
            return !(super.apply(
                                    new Command.Origin(session, ++next).asks(n -> new HeapRequest.ReadHeap(n, reading)),
                                    nowMillis)
                            instanceof CommandOutcome.Refused refused
                    && refused.reason() == Refusal.SESSION_ENDED);
        }
    }

    private static final class ForgetsReceipts extends Mutants.Honest {
        private long next = FAR;

        ForgetsReceipts(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return Mutants.asked(command) instanceof HeapRequest.Sync sync
                            && sync.step().then() instanceof HeapStep.Nothing
                    ? super.apply(
                            new Command.Origin(command.session(), ++next)
                                    .asks(n -> new HeapRequest.Sync(n, sync.step())),
                            nowMillis)
                    : super.apply(command, nowMillis);
        }
    }

    private static final class SeesDeadlocks extends Mutants.Honest {
        SeesDeadlocks(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (Mutants.asked(command) instanceof HeapRequest.Sync sync
                    && sync.step().then() instanceof HeapStep.Enter enter
                    && enter.timeoutMillis() == Long.MAX_VALUE
                    && !sync.step().held().isEmpty()
                    && Mutants.sometimes(command)) {
                return new CommandOutcome.Refused(Refusal.DEADLOCK, "it may come to that");
            }
            return super.apply(command, nowMillis);
        }
    }
}
