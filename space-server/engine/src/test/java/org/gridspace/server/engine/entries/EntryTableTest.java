package org.gridspace.server.engine.entries;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.server.engine.command.SpaceTime;
import org.junit.jupiter.api.Test;

class EntryTableTest {
    private final EntryTable table = new EntryTable();

    @Test
    void contains_idThatWasJustRemoved_isFalse() {
        insert(1);

        table.remove(1);

        assertThat(table.contains(1)).isFalse();
    }

    @Test
    void contains_idInsertedAfterAFailedLookup_isTrue() {
        assertThat(table.contains(1)).isFalse();

        insert(1);

        assertThat(table.contains(1)).isTrue();
    }

    @Test
    void typeId_whileTheTableShrinksAndMovesItsRows_findsTheRemainingEntry() {
        int last = 5000;
        for (int id = 1; id <= last; id++) {
            insert(id);
        }

        for (int id = 1; id < last; id++) {
            table.remove(id);
            assertThat(table.typeId(last)).isEqualTo(last);
        }

        assertThat(table.snapshot().used()).isLessThan(last);
    }

    private void insert(int id) {
        table.insert(id, id, new byte[0], SpaceTime.NEVER);
    }
}
