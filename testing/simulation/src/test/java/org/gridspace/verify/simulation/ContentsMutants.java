package org.gridspace.verify.simulation;

import java.util.Map;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.log.CommandLog;
import org.gridspace.wire.Request;

/** Faulty replicas whose match sets contain too few or too many entries. */
final class ContentsMutants {
    private ContentsMutants() {}

    static void addTo(Map<String, DefectInjectionHooks> all) {
        all.put("a match set leaves out its last entry", Mutants.replica(LeavesOut::new));
        all.put("a match set begins again in the middle", Mutants.replica(BeginsAgain::new));
    }

    private static final class LeavesOut extends Mutants.Honest {
        LeavesOut(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (outcome instanceof CommandOutcome.ContentsPage page
                    && page.last()
                    && !page.entries().isEmpty()) {
                return new CommandOutcome.ContentsPage(
                        page.contents(),
                        page.expiresAtMillis(),
                        true,
                        page.entries().subList(0, page.entries().size() - 1));
            }
            return outcome;
        }
    }

    private static final class BeginsAgain extends Mutants.Honest {
        BeginsAgain(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            return Mutants.asked(command) instanceof Request.ReadContents read && Mutants.sometimes(command)
                    ? super.apply(
                            Mutants.origin(command)
                                    .asks(n -> new Request.ReadContents(n, read.contents(), 0, read.count())),
                            nowMillis)
                    : super.apply(command, nowMillis);
        }
    }
}
