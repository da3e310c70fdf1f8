package org.gridspace.verify.simulation;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.log.CommandLog;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Request;

/** Faulty hosts and replicas that lose large values, or whose outcomes depend on where a value lies. */
final class ValueMutants {
    private ValueMutants() {}

    static Map<String, DefectInjectionHooks> all() {
        Map<String, DefectInjectionHooks> all = new LinkedHashMap<>();
        all.put("large values are not synced", new DefectInjectionHooks() {
            @Override
            public boolean skipsSyncOfValues() {
                return true;
            }
        });
        all.put("large values are freed one snapshot early", new DefectInjectionHooks() {
            @Override
            public boolean freesValuesEarly() {
                return true;
            }
        });
        all.put("a snapshot is installed before its values", new DefectInjectionHooks() {
            @Override
            public boolean installsBeforeValues() {
                return true;
            }
        });
        all.put("a snapshot does not name the values of receipts", compared(OmitsReceipts::new));
        all.put("a limit counts the length of a head", compared(CountsHeads::new));
        return all;
    }

    private static DefectInjectionHooks compared(UnaryOperator<CommandLog.Replica> defect) {
        return new DefectInjectionHooks() {
            @Override
            public CommandLog.Replica replica(CommandLog.Replica honest) {
                return defect.apply(honest);
            }

            @Override
            public boolean comparesReplicas() {
                return true;
            }
        };
    }

    /** Leaves out the entries that were taken outside transactions, which only their receipts keep. */
    private static final class OmitsReceipts extends Mutants.Honest {
        private final Set<Long> taken = new HashSet<>();

        OmitsReceipts(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (Mutants.asked(command) instanceof Request.Match match
                    && match.kind().takes()
                    && match.transaction() == 0
                    && outcome instanceof CommandOutcome.Found found
                    && found.transaction() == 0) {
                taken.add(found.entryId());
            }
            return outcome;
        }

        @Override
        public CommandLog.Snapshot shortImage(LongConsumer heads) {
            Set<Long> omitted = Set.copyOf(taken);
            return super.shortImage(id -> {
                if (!omitted.contains(id)) {
                    heads.accept(id);
                }
            });
        }
    }

    /** Limits the size of a match set's pages, which would be right if it counted {@link FoundEntry#length}. */
    private static final class CountsHeads extends Mutants.Honest {
        private static final int PAGE_BYTES = 24;

        CountsHeads(CommandLog.Replica honest) {
            super(honest);
        }

        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            CommandOutcome outcome = super.apply(command, nowMillis);
            if (outcome instanceof CommandOutcome.ContentsPage page && page.contents() != 0) {
                List<FoundEntry> entries = page.entries();
                for (int count = 1, bytes = 0; count < entries.size(); count++) {
                    bytes += entries.get(count - 1).fields().length;
                    if (bytes >= PAGE_BYTES) {
                        return new CommandOutcome.ContentsPage(
                                page.contents(), page.expiresAtMillis(), false, entries.subList(0, count));
                    }
                }
            }
            return outcome;
        }
    }
}
