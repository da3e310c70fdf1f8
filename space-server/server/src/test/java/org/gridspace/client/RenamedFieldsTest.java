package org.gridspace.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.junit.jupiter.api.Test;

/** Tests that no stored value is dropped unless the class declares its rename or its removal. */
class RenamedFieldsTest extends ConsumerRig {
    private static final Duration NOW = Duration.ZERO;

    record Payment(String id, long cents) {}

    record Undeclared(String id, long amount) {
        Undeclared {
            if (amount == 0) {
                throw new IllegalArgumentException("no amount");
            }
        }
    }

    record Renamed(String id, @FormerName("cents") long amount) {}

    record Reused(String id, @FormerName("cents") long net, long cents) {}

    record Narrow(String id) {}

    @RemovedFields("cents")
    record Removed(String id) {}

    record Noted(String id, String note) {}

    record Line1(long cents) {}

    record Line2(@FormerName("cents") long amount) {}

    record Line3(long amount) {}

    record Bill1(List<Line1> lines) {}

    record Bill2(List<Line2> lines) {}

    record Bill3(List<Line3> lines) {}

    /** Writes a record as an earlier version of another class, and returns the query for that class. */
    private <T> Query<T> writeAs(Object entry, Class<T> type) throws Exception {
        PackedEntry packed = Query.CODEC.packObject(entry);
        var version = new EntryType(
                List.of(new EntryType.Level(type.getName(), packed.type().fields())));
        byte[] fields = new String(packed.fields(), ISO_8859_1)
                .replace("Line1", type == Bill2.class ? "Line2" : "Line3")
                .getBytes(ISO_8859_1);
        space.standard()
                .client()
                .writePacked(new PackedEntry(version, fields), Long.MAX_VALUE)
                .get();
        return Query.of(type);
    }

    @Test
    void formerName_receivesTheStoredValue() throws Exception {
        assertThat(space.take(writeAs(new Payment("a", 990), Renamed.class), NOW))
                .contains(new Renamed("a", 990));
        assertThat(space.take(writeAs(new Bill1(List.of(new Line1(5))), Bill2.class), NOW))
                .contains(new Bill2(List.of(new Line2(5))));
    }

    @Test
    void formerName_ofAPresentField_isRefused() {
        assertThatThrownBy(() -> space.take(writeAs(new Payment("a", 990), Reused.class), NOW))
                .hasStackTraceContaining("Reused.net")
                .hasStackTraceContaining("a new name");
    }

    record Swapped(
            @FormerName("net") long gross,
            @FormerName("gross") long net) {}

    record Invoice(Swapped amounts) {}

    @Test
    void formerName_ofAPresentFieldInANestedRecord_isRefused() {
        assertThatThrownBy(() -> space.write(new Invoice(new Swapped(119, 100)), TypedSpace.FOREVER))
                .hasMessageContainingAll("Swapped", "a new name");
    }

    @Test
    void take_declaredRemovalOrNull_dropsTheField() throws Exception {
        assertThat(space.take(writeAs(new Payment("a", 990), Removed.class), NOW))
                .contains(new Removed("a"));
        assertThat(space.take(writeAs(new Noted("b", null), Narrow.class), NOW)).contains(new Narrow("b"));
    }

    @Test
    void undeclaredRename_isNeitherReadNorTakenNorClaimed() throws Exception {
        for (Query<?> query : List.of(
                writeAs(new Payment("a", 990), Undeclared.class),
                writeAs(new Bill1(List.of(new Line1(5))), Bill3.class))) {
            assertThat(List.<ThrowingCallable>of(
                            () -> space.read(query, NOW),
                            () -> space.take(query, NOW),
                            () -> space.claim(query, Retry.DEFAULT, NOW)))
                    .allSatisfy(call -> assertThatThrownBy(call)
                            .isInstanceOf(EntryUnusable.class)
                            .hasMessageContainingAll("[cents]", "@FormerName"));
            assertThat(space.count(query)).isEqualTo(new Counts(1, 0, 0, 0));
        }
    }

    @Test
    void undeclaredRemoval_isReadButNotTaken() throws Exception {
        Query<Narrow> query = writeAs(new Payment("a", 990), Narrow.class);
        space.write(new Narrow("b"), TypedSpace.FOREVER);

        assertThat(space.takeAll(query, 10, NOW)).containsExactly(new Narrow("b"));
        assertThat(space.read(query, NOW)).contains(new Narrow("a"));
    }

    @Test
    void consumer_ofAnOlderVersion_leavesTheEntryWithAllItsAttempts() throws Exception {
        Query<Narrow> query = writeAs(new Payment("a", 990), Narrow.class);
        space.write(new Narrow("b"), TypedSpace.FOREVER);
        var handled = new CopyOnWriteArrayList<Narrow>();

        EntryConsumer consumer = space.consume(query, 1, entry -> {
            handled.add(entry);
            return List.of(new Done(1));
        });
        awaitDone(1);
        consumer.close();

        assertThat(handled).containsExactly(new Narrow("b"));
        Query<PackedEntry> newer = SpaceClients.query(query.template(), PackedEntry.class, entry -> entry);
        assertThat(space.claim(newer, Retry.DEFAULT, LONG).orElseThrow().attempt())
                .isOne();
    }

    @Test
    void consumer_ofAnOlderVersionUnderALimit_spendsItOnTheEntriesThatItCanHandle() throws Exception {
        Query<Narrow> query = writeAs(new Payment("a", 990), Narrow.class);
        writeAs(new Payment("b", 990), Narrow.class);
        space.write(new Narrow("c"), TypedSpace.FOREVER);
        space.write(new Narrow("d"), TypedSpace.FOREVER);
        space.limit(Narrow.class, 1, Duration.ofDays(1));

        EntryConsumer consumer = space.consume(query, 2, entry -> List.of(new Done(1)));
        awaitDone(1);
        consumer.close();

        assertThat(space.claim(query, Retry.DEFAULT, NOW))
                .as("a claim beyond the limit")
                .isEmpty();
    }
}
