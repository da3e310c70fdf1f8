package org.gridspace.worker.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.vocabulary.ChunkHash;
import org.junit.jupiter.api.Test;

class ValueSweeperTest {
    private final UUID job = UUID.randomUUID();
    private final Set<BlobReference> onHosts = new HashSet<>();
    private final Set<BlobReference> onDisk = new HashSet<>();
    private final Set<BlobReference> inUse = new HashSet<>();
    private final ValueSweeper sweeper =
            new ValueSweeper(blob -> !inUse.contains(blob) && onDisk.remove(blob), Runnable::run);
    private int questions;

    private BlobReference fetch(UUID of, int number) {
        var blob = new BlobReference(number + 1, ChunkHash.of(new byte[number + 1]));
        onHosts.add(blob);
        onDisk.add(blob);
        sweeper.add(of, blob, asked -> {
            questions++;
            return !onHosts.contains(asked);
        });
        return blob;
    }

    @Test
    void add_loopThatReleasesEachValue_keepsOnlyTheLiveOnesWithFewQuestions() {
        BlobReference lasting = fetch(job, 0);

        for (int round = 1; round <= 1_000; round++) {
            BlobReference current = fetch(job, round);
            assertThat(onDisk).containsExactlyInAnyOrder(lasting, current);
            onHosts.remove(current);
        }

        assertThat(questions).isLessThan(1_050);
    }

    @Test
    void end_valuesInUseOrOfAnotherJob_stayUntilThatEnds() {
        BlobReference busy = fetch(job, 0);
        BlobReference common = fetch(job, 1);
        fetch(UUID.randomUUID(), 1);
        fetch(job, 2);
        inUse.add(busy);

        sweeper.end(job);
        assertThat(onDisk).containsExactlyInAnyOrder(busy, common);
        inUse.clear();
        sweeper.tick();
        assertThat(onDisk).containsExactly(common);
    }

    @Test
    void add_manyValuesThatStay_asksAFewTimesAboutEach() {
        for (int number = 0; number < 2_000; number++) {
            fetch(job, number);
        }

        assertThat(questions).isLessThan(5 * 2_000);
    }

    @Test
    void add_loopBesideManyValuesThatStay_keepsFewerReleasedValuesThanLiveOnes() {
        for (int number = 0; number < 2_000; number++) {
            BlobReference current = fetch(job, number);
            if (number >= 200) {
                onHosts.remove(current);
            }
            assertThat(onDisk).hasSizeLessThan(2 * 200);
        }
    }
}
