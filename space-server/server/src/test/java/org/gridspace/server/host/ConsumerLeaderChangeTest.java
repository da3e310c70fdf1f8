package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a consumer whose space has three replicas, and loses its leader. */
class ConsumerLeaderChangeTest {
    private static final int ENTRIES = 200;

    private final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    private Path directory;

    record Work(int number) {}

    record Done(int number) {}

    @AfterEach
    void close() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    private SpaceHost start(TrackerServer tracker, String name, int replicas) throws Exception {
        var storage =
                new StorageConfig(directory.resolve(name), Durability.FSYNC, replicas, StorageConfig.REPLACE_AFTER);
        SpaceHost host =
                SpaceHost.start(new SpaceHostConfig(name, GridNetwork.loopback(tracker.address()), 0, false, storage));
        opened.add(host);
        return host;
    }

    @Test
    void claims_whenTheLeaderStops_continueAndRunEachHandlerOnce() throws Exception {
        TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
        opened.add(tracker);
        start(tracker, "second", 1);
        start(tracker, "third", 1);
        SpaceHost leader = start(tracker, "shop", 3);
        leader.awaitReplicas();
        await().until(() -> leader.otherReplicaHosts().size() == 2);
        var proxy = new RemoteSpace(leader.address());
        opened.add(proxy.client()::close);
        TypedSpace space = proxy.typed();
        List<Integer> numbers = IntStream.range(0, ENTRIES).boxed().toList();
        space.writeAll(numbers.stream().map(Work::new).toList(), TypedSpace.FOREVER);
        Queue<Integer> runs = new ConcurrentLinkedQueue<>();
        var halfway = new CountDownLatch(2);
        var leaderIsGone = new CountDownLatch(1);
        ConsumeOptions options =
                ConsumeOptions.builder().threads(4).retry(Retry.attempts(1)).build();
        EntryConsumer consumer = space.consume(Query.of(Work.class), options, work -> {
            runs.add(work.number());
            if (work.number() == 50 || work.number() == 51) {
                halfway.countDown();
                leaderIsGone.await();
            }
            return List.of(new Done(work.number()));
        });
        opened.add(consumer);

        halfway.await();
        opened.remove(leader);
        leader.close();
        leaderIsGone.countDown();

        await().until(() -> runs.size() >= ENTRIES);
        consumer.close();
        assertThat(runs).containsExactlyInAnyOrderElementsOf(numbers);
        assertThat(space.contents(Query.of(Done.class)).map(Done::number)).containsExactlyInAnyOrderElementsOf(numbers);
    }
}
