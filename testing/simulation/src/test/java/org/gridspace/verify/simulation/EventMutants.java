package org.gridspace.verify.simulation;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;

/** Faulty replicas that send listeners too few or too many events. */
final class EventMutants {
    private EventMutants() {}

    static void addTo(Map<String, DefectInjectionHooks> all) {
        all.put("a registration ends by itself", Mutants.replica(Deaf::new));
        all.put("events are forgotten when their connection breaks", Mutants.replica(ForgetsEvents::new));
        all.put("what comes back counts as written", Mutants.replica(TellsOfReturns::new));
    }

    /** Stops delivering a registration's events after twelve commands. */
    private static final class Deaf extends Mutants.Honest {
        private static final long FAR = 2_000_000_000L;
        private static final int LIFE = 12;

        private final Map<Long, Command> due = new HashMap<>();
        private long applied;

        Deaf(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            applied++;
            if (Mutants.asked(command) instanceof Request.Register register
                    && outcome instanceof CommandOutcome.Registered registered) {
                var origin = new Command.Origin(command.session(), FAR + registered.registration());
                due.put(
                        applied + LIFE,
                        origin.asks(
                                n -> new Request.CancelLease(n, LeaseKind.REGISTRATION, registered.registration())));
            }
            Command end = due.remove(applied);
            if (end != null) {
                super.apply(end, nowMillis);
            }
            return outcome;
        }
    }

    private static final class ForgetsEvents extends Mutants.Honest {
        ForgetsEvents(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (command instanceof IdempotentCommand.DetachSession detach) {
                super.apply(new IdempotentCommand.AcknowledgeEvents(detach.session(), Long.MAX_VALUE), nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    private static final class TellsOfReturns extends Mutants.Honest {
        TellsOfReturns(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (Mutants.asked(command) instanceof Request.Register register && register.kind() == EventKind.WRITTEN) {
                return super.apply(
                        Mutants.origin(command)
                                .asks(n -> new Request.Register(
                                        n,
                                        register.transaction(),
                                        EventKind.VISIBLE,
                                        register.templates(),
                                        register.leaseMillis())),
                        nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }
}
