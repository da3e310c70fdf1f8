package org.gridspace.verify.simulation;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;

/** Faulty replicas that violate the guarantees of sessions. */
final class SessionMutants {
    private SessionMutants() {}

    static void addTo(Map<String, DefectInjectionHooks> all) {
        all.put("sessions end while the space is away", Mutants.replica(CountsAbsence::new));
        all.put(
                "a task may write whatever it likes",
                Mutants.replica(honest -> new Obeys(honest, Refusal.OUT_OF_SCOPE)));
        all.put(
                "a task writes after the end of its hold",
                Mutants.replica(honest -> new Obeys(honest, Refusal.SESSION_ENDED)));
        all.put("a signal is forgotten", Mutants.replica(ForgetsSignals::new));
    }

    private static final class CountsAbsence extends Mutants.Honest {
        CountsAbsence(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            if (command instanceof ServiceCommand.BeginTerm) {
                super.apply(new ServiceCommand.Tick(), nowMillis);
            }
            return super.apply(command, nowMillis);
        }
    }

    /** When a scoped session's write is refused for the given reason, performs it on behalf of another session. */
    private static final class Obeys extends Mutants.Honest {
        private final Refusal ignored;
        private final Set<SessionId> scopes = new HashSet<>();
        private final Set<Long> scoped = new HashSet<>();
        private long other;
        private int type;
        private long next = 3_000_000_000L;

        Obeys(CommandLog.Replica honest, Refusal ignored) {
            super(honest);
            this.ignored = ignored;
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (Mutants.asked(command) instanceof Request.OpenScope open) {
                scopes.add(new SessionId(open.idHigh(), open.idLow()));
            } else if (command instanceof ServiceCommand.AttachSession attach
                    && scopes.contains(attach.id())
                    && outcome instanceof CommandOutcome.SessionOpened opened) {
                scoped.add(opened.session());
            } else if (Mutants.asked(command) instanceof Request.Write write) {
                if (!scoped.contains(command.session())) {
                    other = command.session();
                    type = write.entry().typeId();
                } else if (outcome instanceof CommandOutcome.Refused refused && refused.reason() == ignored) {
                    var entry = new NewEntry(
                            type, write.entry().fields(), write.entry().leaseMillis());
                    return super.apply(
                            new Command.Origin(other, ++next).asks(n -> new Request.Write(n, 0, entry)), nowMillis);
                }
            }
            return outcome;
        }
    }

    private static final class ForgetsSignals extends Mutants.Honest {
        ForgetsSignals(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return Mutants.asked(command) instanceof Request.Signal
                    ? new CommandOutcome.Done()
                    : super.apply(command, nowMillis);
        }
    }
}
