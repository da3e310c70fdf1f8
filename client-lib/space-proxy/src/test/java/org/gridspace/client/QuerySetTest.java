package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.junit.jupiter.api.Test;

class QuerySetTest {
    record Charge(int cents) {}

    record WideCharge(long cents) {}

    private static PackedEntry writtenAsLong(long cents) {
        var level = new EntryType.Level(Charge.class.getName(), List.of(new EntryType.Field("cents", "long")));
        return new PackedEntry(
                new EntryType(List.of(level)),
                SpaceClients.codec().packObject(new WideCharge(cents)).fields());
    }

    @Test
    void unpackAll_severalUnusable_carriesEachSoThatItCanBeWrittenBack() {
        List<PackedEntry> taken = List.of(writtenAsLong(1L << 40), writtenAsLong(990), writtenAsLong(1L << 41));

        assertThatThrownBy(() -> QuerySet.of(Query.of(Charge.class)).unpackAll(taken))
                .hasMessageContainingAll("'cents'", "from long to int")
                .hasCauseInstanceOf(UnreadEntry.class)
                .isInstanceOfSatisfying(EntryUnusable.class, problem -> {
                    assertThat((Object) problem.others()).isEqualTo(List.of(new Charge(990)));
                    assertThat(problem.getSuppressed()).hasSize(1);
                    assertThat(problem.getSuppressed()[0]).hasCauseInstanceOf(UnreadEntry.class);
                });
    }
}
