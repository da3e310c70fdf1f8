package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the encoding of the tasks and values of a batch. */
class TaskBatchTest {
    @Test
    void decode_ofRandomLists_returnsThem() {
        var random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<byte[]> items = new ArrayList<>();
            for (int i = random.nextInt(20); i > 0; i--) {
                byte[] item = new byte[random.nextInt(6)];
                IntStream.range(0, item.length).forEach(at -> item[at] = (byte) random.nextInt(2));
                items.add(item);
            }

            assertThat(TaskBatch.decode(TaskBatch.encode(items), items.size()).orElseThrow())
                    .containsExactlyElementsOf(items);
        }
    }

    @Test
    void encode_itemsThatDifferInTheMiddle_sendsTheRestOnce() {
        List<byte[]> items = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            items.add(new byte[1000]);
            items.get(i)[500] = (byte) i;
        }

        assertThat(TaskBatch.encode(items).length).isLessThan(1800);
    }

    @Test
    void decode_ofMoreThanTheLimitsAllow_isEmpty() {
        assertThat(TaskBatch.decode(TaskBatch.encode(Collections.nCopies(3, new byte[1])), 2))
                .isEmpty();
        assertThat(TaskBatch.decode(TaskBatch.encode(List.of(new byte[TaskBatch.MAX_ITEM_BYTES + 1])), 1))
                .isEmpty();
        byte[] expanding = TaskBatch.encode(Collections.nCopies(500, new byte[TaskBatch.MAX_ITEM_BYTES]));
        assertThat(TaskBatch.decode(expanding, 500)).isEmpty();
    }

    @Test
    void decode_ofDamagedBytes_staysWithinTheLimits() {
        var random = new Random(2);
        byte[] good = TaskBatch.encode(List.of(new byte[] {1, 2, 3}, new byte[] {1, 2, 4, 5}, new byte[] {1}));
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = Arrays.copyOf(good, random.nextInt(good.length + 5) + 1);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);

            assertThat(TaskBatch.decode(bytes, 3).orElse(List.of()).size()).isLessThanOrEqualTo(3);
        }
    }
}
