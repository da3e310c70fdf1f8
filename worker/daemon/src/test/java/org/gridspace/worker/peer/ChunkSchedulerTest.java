package org.gridspace.worker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.peer.ChunkScheduler.HostRequest;
import org.gridspace.worker.peer.HostPacer.Holders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All times in these tests are simulated. */
class ChunkSchedulerTest {
    private static final int CHUNK = WireLimits.CHUNK_BYTES;
    private static final long SEED = 7;

    private static BitSet chunks(int... numbers) {
        var chunks = new BitSet();
        IntStream.of(numbers).forEach(chunks::set);
        return chunks;
    }

    private static ChunkScheduler scheduler(int... missing) {
        return new ChunkScheduler(chunks(missing), chunk -> CHUNK, new Random(SEED), 0);
    }

    private static PeerState peer(ChunkScheduler scheduler, int... claims) {
        PeerState peer = scheduler.addPeer("peer", false, 0);
        scheduler.onClaims(peer, chunks(claims));
        return peer;
    }

    @Test
    void nextFor_always_takesTheRarestChunkFirst() {
        ChunkScheduler scheduler = scheduler(0, 1, 2);
        PeerState peer = peer(scheduler, 0, 1, 2);
        peer(scheduler, 0, 2);
        peer(scheduler, 0);

        for (int expected : new int[] {1, 2, 0}) {
            assertThat(scheduler.nextFor(peer)).isEqualTo(expected);
            scheduler.accept(expected);
            scheduler.onPeerReply(peer, expected, true);
        }
        assertThat(scheduler.nextFor(peer)).isNegative();
    }

    @Test
    void nextFor_everyChunkIsRequested_asksOneMorePeer() {
        ChunkScheduler scheduler = scheduler(0, 1);
        PeerState first = peer(scheduler, 0);
        PeerState second = peer(scheduler, 0);
        PeerState third = peer(scheduler, 0);
        assertThat(scheduler.nextFor(first)).isZero();
        assertThat(scheduler.nextFor(second)).isNegative();

        assertThat(scheduler.nextForHost(0).candidates()).containsExactly(1);

        assertThat(scheduler.nextFor(second)).isZero();
        assertThat(scheduler.nextFor(third)).isNegative();
    }

    @Test
    void nextForHost_loneWorker_pipelinesTheChunksInOrder() {
        ChunkScheduler scheduler = scheduler(0, 1, 2, 3, 4, 5);
        HostRequest first = scheduler.nextForHost(0);
        assertThat(first.candidates()).containsExactly(0);
        scheduler.accept(0);
        scheduler.onHostReply(first, CHUNK, 1);

        for (int chunk = 1; chunk <= 4; chunk++) {
            assertThat(scheduler.nextForHost(1).candidates()).containsExactly(chunk);
        }
        assertThat(scheduler.nextForHost(1)).isNull();
    }

    @Test
    void nextForHost_peerDeniesWhatItClaimed_asksForThatChunk() {
        ChunkScheduler scheduler = scheduler(0);
        PeerState peer = peer(scheduler, 0);
        assertThat(scheduler.nextForHost(0)).isNull();

        scheduler.onPeerReply(peer, scheduler.nextFor(peer), false);

        assertThat(scheduler.nextForHost(0).candidates()).containsExactly(0);
    }

    @Test
    void nextForHost_suspectClaimsEverything_doesNotWaitForIt() {
        ChunkScheduler scheduler = scheduler(0);
        scheduler.onClaims(scheduler.addPeer("peer", true, 0), chunks(0));
        scheduler.update(Holders.SOME, 1);

        assertThat(scheduler.nextForHost(1)).isNotNull();
    }

    @Test
    void nextForHost_anotherWorkerKeepsTheHostBusyForever_insistsAfterAFewSeconds() {
        ChunkScheduler scheduler = scheduler(0, 1);
        long now = TimeUnit.MILLISECONDS.toNanos(10);
        HostRequest request = scheduler.nextForHost(0);
        scheduler.accept(0);
        scheduler.onHostReply(request, CHUNK, now);

        do {
            now += TimeUnit.MILLISECONDS.toNanos(10);
            scheduler.update(Holders.SOME, now);
            request = scheduler.nextForHost(now);
            if (request != null) {
                scheduler.onHostReply(request, 0, now);
            }
        } while (request == null || request.minAgeMillis() > 0);

        assertThat(TimeUnit.NANOSECONDS.toMillis(now)).isBetween(1_000L, 3_000L);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.2, 2, 100})
    void eightWorkers_equalUplinks_spareTheHostAndAreThreeTimesSooner(double rate) {
        SimulatedSwarm swarm = new SimulatedSwarm(100, rate, SEED).withWorkers(8, rate, true);

        assertThat(swarm.run()).isLessThan(8 * 100 / rate / 3);
        assertThat(swarm.hostCopies()).isLessThan(1.2);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1, 2})
    void loneWorker_slowPeerClaimsEverything_losesAtMostTwoSeconds(double peerRate) {
        SimulatedSwarm swarm =
                new SimulatedSwarm(200, 50, SEED).withWorkers(1, 50, true).withSeed(peerRate);

        assertThat(swarm.run()).isLessThan(200 / 50.0 + 2);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.1})
    void eightWorkers_slowPeerClaimsEverything_stillShare(double peerRate) {
        SimulatedSwarm swarm =
                new SimulatedSwarm(200, 10, SEED).withWorkers(8, 10, true).withSeed(peerRate);

        assertThat(swarm.run()).isLessThan(8 * 200 / 10.0 / 3);
        assertThat(swarm.hostCopies()).isLessThan(1.5);
    }

    @Test
    void sevenLateWorkers_oneHasEverything_hardlyUseTheHost() {
        SimulatedSwarm swarm =
                new SimulatedSwarm(200, 10, SEED).withWorkers(7, 10, true).withSeed(10);

        assertThat(swarm.run()).isLessThan(7 * 200 / 10.0 / 3);
        assertThat(swarm.hostCopies()).isLessThan(0.5);
    }

    @Test
    void eightWorkers_halfBehindNat_areTwiceAsFastAsFromTheHostAlone() {
        SimulatedSwarm swarm =
                new SimulatedSwarm(200, 10, SEED).withWorkers(4, 10, true).withWorkers(4, 10, false);

        assertThat(swarm.run()).isLessThan(8 * 200 / 10.0 / 2);
    }
}
