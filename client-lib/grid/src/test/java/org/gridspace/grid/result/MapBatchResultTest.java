package org.gridspace.grid.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.gridspace.common.StackTraces;
import org.gridspace.grid.map.ElementSlice;
import org.gridspace.grid.result.MapBatchResult.Part;
import org.gridspace.task.GridFunction;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.travel.batch.PackedValues;
import org.junit.jupiter.api.Test;

class MapBatchResultTest {
    private final ElementSlice slice =
            new ElementSlice(0, PackedValues.ofArray(new long[] {0, 1, 2, 3, 4}), 0, 5, 8, 5, 0, "", 0);

    private MapBatchResult run(GridFunction<Long, ?> function, int options, long limitNanos) throws Exception {
        Object result = new MapBatch(function, null, slice.values(), options, limitNanos).call();
        return Objects.requireNonNull(MapBatchResult.parse(result, slice.index(), slice.count(), false, false));
    }

    @Test
    void cleanFailuresIn_exceptionWithEscapeCharacters_isReplacedAndOthersAreKept() {
        var plain = new IllegalStateException("plain");
        Object[] items = {0L, 0, new IllegalStateException("\u001b[2J"), 0, plain};

        MapBatchResult.cleanFailuresIn(items);

        assertThat(List.of((Throwable) items[2], (Throwable) items[4]))
                .hasSize(2)
                .endsWith(plain)
                .allMatch(each -> StackTraces.ifUnsafe(each) == null);
    }

    @Test
    void parse_batchWithAFailure_hasAPartForEachRunOfElements() throws Exception {
        var failure = new IOException();

        MapBatchResult reply = run(
                n -> {
                    if (n == 2) {
                        throw failure;
                    }
                    return n;
                },
                MapBatch.CATCHES | MapBatch.CONTINUES,
                0);

        assertThat(reply.parts())
                .extracting(Part::index, Part::count, Part::failure)
                .containsExactly(tuple(0L, 2, null), tuple(2L, 1, failure), tuple(3L, 2, null));
    }

    @Test
    void parse_batchWhoseTimeIsUp_hasOnlyTheFirstElement() throws Exception {
        assertThat(run(n -> n, MapBatch.MAY_STOP_EARLY, 0).count()).isEqualTo(1);
    }

    @Test
    void parse_batchWithLargeResults_endsAfterTwoMebibytes() throws Exception {
        assertThat(run(n -> new byte[800_000], MapBatch.MAY_STOP_EARLY, Long.MAX_VALUE)
                        .count())
                .isEqualTo(3);
    }

    @Test
    void parse_malformedResult_isRejected() {
        List<Object> results = List.of(
                "text",
                new Object[0],
                new Object[] {0L},
                new Object[] {0L, 1},
                new Object[] {0L, 6, new long[6]},
                new Object[] {0L, 3, new long[3], 3, new long[3]},
                new Object[] {0L, 2, new long[1]},
                new Object[] {0L, -1, new long[1]},
                new Object[] {0L, 1, new byte[1]},
                new Object[] {0L, 0, "no exception"});

        assertThat(results)
                .allMatch(result -> MapBatchResult.parse(result, slice.index(), slice.count(), false, false) == null);
    }

    @Test
    void parse_batchWithLargeObjects_endsEarlyUnlessTheyShareTheirData() throws Exception {
        var shared = new byte[3 << 20];

        assertThat(run(n -> List.of(new byte[3 << 20]), MapBatch.MAY_STOP_EARLY, Long.MAX_VALUE)
                        .count())
                .isEqualTo(2);
        assertThat(run(n -> List.of(shared), MapBatch.MAY_STOP_EARLY, Long.MAX_VALUE)
                        .count())
                .isEqualTo(5);
    }
}
