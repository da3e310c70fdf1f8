package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests the searches of a transaction that has written many entries. */
class EngineLargeTransactionTest extends EngineScenario {
    private static final int ENTRIES = 1_000;
    private static final int MAX_LOOKUPS_EACH = 50;

    private void writeIn(long transaction, int type, String... fields) {
        assertThat(apply(origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, type, fields)))))
                .isInstanceOf(CommandOutcome.Written.class);
    }

    @Test
    void take_inATransactionThatReplacesEachEntry_examinesFewEntries() {
        for (int i = 0; i < ENTRIES; i++) {
            write(base, "open", "id" + i);
        }
        long transaction = begin(FOREVER);
        long before = engine.examinedEntries();

        for (int i = 0; i < ENTRIES; i++) {
            assertThat(take(MatchKind.TAKE, transaction, base, "open", null)).isEqualTo("open,id" + i);
            assertThat(take(MatchKind.READ, transaction, base, "done", "id" + i))
                    .isEqualTo("nothing");
            writeIn(transaction, base, "done", "id" + i);
        }

        assertThat(engine.examinedEntries() - before).isLessThan(ENTRIES * MAX_LOOKUPS_EACH);
    }

    @Test
    void take_inTwoTransactionsThatWriteInTurn_returnsTheOldestOwnMatch() {
        var random = new Random(1);
        List<Long> transactions = List.of(begin(FOREVER), begin(FOREVER));
        Map<Long, List<String>> written =
                Map.of(transactions.get(0), new ArrayList<>(), transactions.get(1), new ArrayList<>());
        for (int i = 0; i < ENTRIES; i++) {
            long transaction = transactions.get(random.nextInt(2));
            List<String> own = written.get(transaction);
            String key = "key" + random.nextInt(40);
            switch (random.nextInt(3)) {
                case 0 -> {
                    writeIn(transaction, base, key, "id" + i);
                    own.add(key + ",id" + i);
                }
                case 1 -> {
                    writeIn(transaction, sub, key, "id" + i, "c");
                    own.add(key + ",id" + i + ",c");
                }
                default -> {
                    String oldest = own.stream()
                            .filter(each -> each.startsWith(key + ","))
                            .findFirst()
                            .orElse("nothing");
                    assertThat(take(MatchKind.TAKE, transaction, base, key, null))
                            .isEqualTo(oldest);
                    own.remove(oldest);
                }
            }
        }
    }
}
