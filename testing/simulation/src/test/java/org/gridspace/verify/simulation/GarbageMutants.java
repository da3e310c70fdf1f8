package org.gridspace.verify.simulation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapGcAction.Pinning;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;

/** Faulty replicas that collect too much or too little garbage. */
final class GarbageMutants {
    private static final long FAR = 4_000_000_000L;

    private static final long SILENT_MILLIS = 60_000;

    private GarbageMutants() {}

    static Map<String, DefectInjectionHooks> all() {
        Map<String, DefectInjectionHooks> all = new LinkedHashMap<>();
        all.put("what a holder says it has is dropped", hears(then -> {
            return then instanceof HeapGcAction.Has has
                    ? new HeapGcAction.Has(has.round(), List.of(), has.isLast())
                    : then;
        }));
        all.put("the first part of a holder's answer is taken for all", hears(then -> {
            return then instanceof HeapGcAction.Has has ? new HeapGcAction.Has(has.round(), has.nodes(), true) : then;
        }));
        all.put("pins are ignored", hears(then -> then instanceof HeapGcAction.Pin ? new HeapStep.Nothing() : then));
        all.put("pins are never taken away", hears(then -> {
            return then instanceof HeapGcAction.Pin pin ? new HeapGcAction.Pin(Pinning.FOR_GOOD, pin.nodes()) : then;
        }));
        all.put("the objects in values aren't followed", does(() -> GarbageMutants::withoutNumbers));
        all.put("nothing is ever collected", does(GarbageMutants::keepingAll));
        all.put("an absent holder is forgotten after a minute", Mutants.replica(ForgetsAbsent::new));
        return all;
    }

    private static HeapStep with(HeapStep step, List<HeapChange> changes, HeapStep.Wait then) {
        return new HeapStep(
                step.heap(),
                step.leaseMillis(),
                step.epoch(),
                step.held(),
                changes,
                step.signals(),
                step.releases(),
                then,
                step.wanted(),
                step.holder());
    }

    private static DefectInjectionHooks hears(UnaryOperator<HeapStep.Wait> defect) {
        return does(() -> step -> with(step, step.changes(), defect.apply(step.then())));
    }

    /** Returns a mutant in which each replica executes a modified step instead of the requested one. */
    private static DefectInjectionHooks does(Supplier<UnaryOperator<HeapStep>> defects) {
        return Mutants.replica(honest -> new Mutants.Honest(honest) {
            private final UnaryOperator<HeapStep> defect = defects.get();

            @Override
            public CommandOutcome apply(Command command, long nowMillis) {
                return super.apply(
                        Mutants.asked(command) instanceof HeapRequest.Sync sync
                                ? Mutants.origin(command).asks(n -> new HeapRequest.Sync(n, defect.apply(sync.step())))
                                : command,
                        nowMillis);
            }
        });
    }

    private static HeapStep withoutNumbers(HeapStep step) {
        return with(
                step,
                step.changes().stream().map(GarbageMutants::withoutNumbers).toList(),
                step.then());
    }

    private static HeapChange withoutNumbers(HeapChange change) {
        List<HeapPart> parts =
                change.parts().stream().map(GarbageMutants::withoutNumbers).toList();
        return change instanceof HeapChange.Made made
                ? new HeapChange.Made(made.node(), made.kind(), made.type(), made.length(), parts)
                : new HeapChange.Written(change.node(), parts);
    }

    private static HeapPart withoutNumbers(HeapPart part) {
        return part.bytes().length > 0 && part.bytes()[0] == HeapReference.VALUE
                ? new HeapPart(part.at(), HeapReference.value(HeapReference.serialized(part.bytes()), new long[0]))
                : part;
    }

    private static UnaryOperator<HeapStep> keepingAll() {
        Set<Long> nodes = new TreeSet<>();
        return step -> {
            step.changes().forEach(change -> nodes.add(change.node()));
            return step.then() instanceof HeapGcAction.Has has
                    ? with(step, step.changes(), new HeapGcAction.Has(has.round(), List.copyOf(nodes), has.isLast()))
                    : step;
        };
    }

    /** Whenever a holder responds to a collection, pretends that all silent holders reference nothing. */
    private static final class ForgetsAbsent extends Mutants.Honest {
        private final Map<Long, Long> heardMillis = new LinkedHashMap<>();
        private long next = FAR;

        ForgetsAbsent(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (Mutants.asked(command) instanceof HeapRequest.Sync sync) {
                heardMillis.put(sync.step().holder(), nowMillis);
                if (sync.step().then() instanceof HeapGcAction.Has has) {
                    answerForSilent(command.session(), sync, has.round(), nowMillis);
                }
            }
            return super.apply(command, nowMillis);
        }

        private void answerForSilent(long session, HeapRequest.Sync sync, long round, long nowMillis) {
            HeapStep nothing = with(sync.step(), List.of(), new HeapGcAction.Has(round, List.of(), true));
            heardMillis.forEach((holder, millis) -> {
                if (millis + SILENT_MILLIS < nowMillis) {
                    var origin = new Command.Origin(session, ++next);
                    honest.apply(origin.asks(n -> new HeapRequest.Sync(n, nothing.of(holder))), nowMillis);
                }
            });
        }
    }
}
