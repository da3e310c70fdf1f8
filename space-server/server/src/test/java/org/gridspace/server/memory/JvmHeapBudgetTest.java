package org.gridspace.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests when the budget measures the Java heap and which writes it then admits. */
class JvmHeapBudgetTest {
    private static final long CAPACITY = 64_000;
    private static final long BOUND = CAPACITY * 3 / 4;

    /** The duration of a garbage collection. */
    private static final long PAUSE = 50;

    private final ModelHeap heap = new ModelHeap();
    private final JvmHeapBudget room = new JvmHeapBudget(heap);

    /** A simulated heap in which garbage remains until a collection. */
    private static final class ModelHeap implements HeapProbe {
        private long live;
        private long garbage;
        private long left;
        private long collections;
        private long nanos;
        private long tables;
        private long uncompacted;
        private boolean obeys = true;

        @Override
        public long capacity() {
            return CAPACITY;
        }

        @Override
        public long used() {
            return live + garbage;
        }

        @Override
        public long live() {
            return left;
        }

        @Override
        public long collections() {
            return collections;
        }

        @Override
        public void collect() {
            if (obeys) {
                garbage = 0;
                left = live + (collections % 4 == 1 ? 0 : uncompacted);
                collections++;
            }
            nanos += PAUSE;
        }

        @Override
        public long nanoTime() {
            return nanos;
        }
    }

    private boolean has(long kept, long growth, long more, boolean follows) {
        return room.hasCapacity(kept, growth, () -> heap.tables, more, follows);
    }

    /**
     * Writes until the budget refuses, creating an equal amount of garbage with each write. Returns the bytes stored.
     */
    private long fill(long kept, long size) {
        long now = kept;
        while (has(now, 0, size, false)) {
            now += size;
            heap.live += size;
            heap.garbage = Math.min(heap.garbage + size, CAPACITY - heap.live);
        }
        return now;
    }

    @Test
    void roomForConsumers_althoughMostCollectionsLeaveGarbage_isThere() {
        heap.live = CAPACITY * 91 / 100;
        heap.uncompacted = CAPACITY * 5 / 100;

        assertThat(room.hasRoomForConsumers(heap.live, 0, () -> 0, 100)).isTrue();
        assertThat(heap.collections).isEqualTo(4);
    }

    @Test
    void estimate_ofANewLeaderWhoseHeapIsFullOfGarbage_isMeasuredOnce() {
        heap.live = 9_000;
        heap.garbage = 50_000;
        assertThat(room.estimateLiveBytes(8_000, 0, () -> 0)).isEqualTo(9_000);

        heap.garbage = 50_000;
        assertThat(room.estimateLiveBytes(8_000, 0, () -> 0)).isEqualTo(9_000);
        assertThat(heap.collections).isOne();
    }

    @Test
    void estimate_ofAFullSpaceThatIsDrained_fallsWithoutAWriteOrACollection() {
        long kept = fill(0, 100);
        assertThat(room.estimateLiveBytes(kept, 0, () -> 0)).isEqualTo(kept);
        long collections = heap.collections;

        heap.garbage += kept - 1_000;
        heap.live = 1_000;

        assertThat(room.estimateLiveBytes(1_000, 0, () -> 0)).isEqualTo(1_000);
        assertThat(heap.collections).isEqualTo(collections);
    }

    @Test
    void has_heapIsFilled_untilItsBound_withFewCollections() {
        assertThat(fill(0, 100)).isBetween(BOUND - 200, BOUND);
        assertThat(heap.collections).isBetween(1L, 10L);
    }

    @Test
    void has_firstWriteToAHeapOfGarbageThatIsNotCollected_goesByTheLastCollection() {
        heap.live = 1_000;
        heap.left = 1_000;
        heap.garbage = BOUND;
        heap.obeys = false;

        assertThat(has(0, 0, 100, false)).isTrue();
    }

    @Test
    void has_refusedOften_collectsNoMore() {
        long kept = fill(0, 100);
        long before = heap.collections;
        for (int i = 0; i < 1_000; i++) {
            assertThat(has(kept, 0, 100, false)).isFalse();
        }
        assertThat(heap.collections).isEqualTo(before);
    }

    /** This happens after startup, which temporarily needs extra memory. */
    @Test
    void has_othersHaveLeftTheFullHeap_isNoticedAfterAWhile() {
        heap.live = CAPACITY * 9 / 10;
        assertThat(has(CAPACITY / 2, 0, 100, false)).isFalse();
        heap.live = CAPACITY / 2;
        heap.garbage = CAPACITY / 2;
        assertThat(has(CAPACITY / 2, 0, 100, false)).isFalse();

        heap.nanos += 101 * PAUSE;
        assertThat(has(CAPACITY / 2, 0, 100, false)).isTrue();
    }

    @Test
    void has_refusedForALongTime_collectsForAHundredthOfIt() {
        heap.live = CAPACITY * 9 / 10;
        while (heap.nanos < 10_000 * PAUSE) {
            assertThat(has(CAPACITY / 2, 0, 100, false)).isFalse();
            heap.nanos += PAUSE;
        }
        assertThat(heap.collections).isBetween(90L, 101L);
    }

    @Test
    void has_whatComesAndGoesBesideAHalfFullHeap_costsNoCollection() {
        heap.live = CAPACITY / 2;
        for (int i = 0; i < 10_000; i++) {
            assertThat(has(1_000, 0, 100, false)).isTrue();
            heap.garbage = Math.min(heap.garbage + 100, CAPACITY - heap.live);
        }
        assertThat(heap.collections).isLessThanOrEqualTo(1);
    }

    @Test
    void has_somethingElseFillsTheHeap_isNoticedAfterItsCollection() {
        assertThat(has(1_000, 0, 100, false)).isTrue();
        heap.live = CAPACITY * 9 / 10;
        heap.collect();
        long written = 0;
        while (has(1_000, 0, 100, false)) { // each entry is taken again immediately
            written += 100;
        }
        assertThat(written).isLessThanOrEqualTo(CAPACITY / 4);
    }

    @Test
    void has_followingATake_goesBeyondTheBound_butNotToTheEnd() {
        heap.live = BOUND + 100;
        assertThat(has(0, 0, 100, false)).isFalse();
        assertThat(has(0, 0, 100, true)).isTrue();
        assertThat(has(0, 0, CAPACITY / 8, true)).isFalse();
    }

    @Test
    void has_tablesAreAboutToDouble_leavesRoomForThat() {
        heap.live = CAPACITY / 2;
        assertThat(has(0, CAPACITY / 4, 100, false)).isTrue();
        assertThat(new JvmHeapBudget(heap).hasCapacity(0, CAPACITY / 2, () -> 0, 100, false))
                .isFalse();
    }

    /**
     * Otherwise, the index built for a new kind of take would make the space full for all waiting clients, even after a
     * restart.
     */
    @Test
    void has_queryThatMakesAnIndexInAFullSpace_changesNothing() {
        long kept = fill(0, 100);
        long growth = CAPACITY / 5;
        heap.tables = growth;
        heap.live += heap.tables;
        for (JvmHeapBudget now : new JvmHeapBudget[] {room, new JvmHeapBudget(heap)}) {
            heap.nanos += 101 * PAUSE;
            assertThat(now.hasCapacity(kept, growth, () -> heap.tables, 100, false))
                    .isFalse();
            assertThat(now.hasCapacity(kept, growth, () -> heap.tables, 100, true))
                    .isTrue();
        }
    }

    @Test
    void has_processThatDoesntCollectWhenAsked_isJudgedByWhatItUses() {
        heap.obeys = false;
        long kept = fill(0, 100);
        assertThat(kept).isBetween(CAPACITY / 4, BOUND);
        assertThat(has(kept - 5_000, 0, 100, false)).isTrue();
    }
}
