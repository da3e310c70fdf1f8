package org.gridspace.cli.system.consumers;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.cli.system.consumers.QueueProgram.ORDERS;
import static org.gridspace.cli.system.consumers.QueueProgram.PAGES;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.consumers.QueueProgram.Finished;
import org.gridspace.cli.system.consumers.QueueProgram.Order;
import org.gridspace.cli.system.consumers.QueueProgram.Page;
import org.gridspace.cli.system.consumers.QueueProgram.Shipped;
import org.gridspace.cli.system.consumers.QueueProgram.Tick;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.failure.GridException;
import org.gridspace.keys.Role;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses keys, groups, batches and schedules on a secured grid of separate processes, which are killed or upgraded. */
class QueueFailoverIT extends SecuredShop {
    private static final int PRODUCERS = 16;
    private static final int BATCHES = 100;
    private static final int ORDERS_PER_BATCH = 100;
    private static final int CUSTOMERS = 250;
    private static final Duration DAY = Duration.ofDays(1);
    private static final Query<Shipped> SHIPPED = Query.of(Shipped.class);
    private static final Query<Tick> TICKS = Query.of(Tick.class);

    private Launched program() {
        Launched launched = Launched.program(
                folder,
                List.of("-Dgridspace.keys=" + folder.resolve("ada"), "-Dgridspace.timeout.session-lease=10s"),
                QueueProgram.class,
                address());
        all.add(launched);
        launched.awaitReady();
        return launched;
    }

    private static void produce(TypedSpace space, CountDownLatch underWay) {
        for (int batch = 0; batch < BATCHES; batch++) {
            List<Write> writes = new ArrayList<>();
            for (int number = batch * ORDERS_PER_BATCH; number < (batch + 1) * ORDERS_PER_BATCH; number++) {
                writes.add(Write.of(new Order(number, number % CUSTOMERS)).once("A-" + number, DAY));
            }
            for (int page = 0; page < 10; page++) {
                writes.add(Write.of(new Page(batch, page)).once(batch + "/" + page, DAY));
            }
            await().atMost(LONG)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptionsInstanceOf(GridException.class)
                    .until(() -> space.writeAll(writes).size() == writes.size());
            underWay.countDown();
        }
    }

    @Test
    @Timeout(900)
    void killsOfTheLeaderAndOfAProgram_duplicateAndReorderNothing() throws Exception {
        Map<String, Launched> hosts = startReplicas();
        String leader = leader();
        TypedSpace space = connect();
        List<Launched> programs = List.of(program(), program(), program());
        var underWay = new CountDownLatch(PRODUCERS * BATCHES / 4);
        CompletableFuture<?>[] producers = IntStream.range(0, PRODUCERS)
                .mapToObj(
                        i -> CompletableFuture.runAsync(() -> produce(space, underWay), run -> new Thread(run).start()))
                .toArray(CompletableFuture<?>[]::new);

        assertThat(underWay.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        hosts.get(leader).kill();
        await().atMost(LONG).until(() -> space.count(SHIPPED).total() > 4_000);
        programs.get(0).kill();
        CompletableFuture.allOf(producers).get(LONG.toSeconds(), TimeUnit.SECONDS);
        await().atMost(LONG)
                .until(() -> space.count(ORDERS).total() + space.count(PAGES).total() == 0);
        assertThat(space.read(TICKS.where("due").greaterThan(Instant.now()), LONG))
                .isPresent();

        List<Shipped> shipped = space.contents(SHIPPED).toList();
        assertThat(shipped.stream().map(Shipped::number).sorted().toList())
                .isEqualTo(
                        IntStream.range(0, BATCHES * ORDERS_PER_BATCH).boxed().toList());
        assertThat(shipped).allMatch(each -> each.held() == 1);
        assertThat(shipped.stream().collect(groupingBy(Shipped::customer, mapping(Shipped::number, toList()))))
                .allSatisfy((customer, numbers) -> assertThat(numbers).isSorted());
        assertThat(space.contents(Query.of(Finished.class)).map(Finished::book).sorted())
                .isEqualTo(IntStream.range(0, BATCHES).boxed().toList());
        assertThat(space.contents(TICKS).map(Tick::due)).doesNotHaveDuplicates().isSorted();
    }

    @Test
    @Timeout(1_800) // may have to build the previous release first
    void hostOfThePreviousRelease_whenUpgraded_keepsKeysGroupsPausesAndSchedules() throws Exception {
        join("shop", Role.HOST, "admin");
        String line = "space shop --host 127.0.0.1 --data " + folder.resolve("shop-data");
        Launched old = Launched.gridspaceOn(
                PreviousRelease.dist().resolve("lib") + "/*",
                List.of("-Dgridspace.keys=" + folder.resolve("shop")),
                line.split(" "));
        all.add(old);
        old.awaitReady();
        TypedSpace space = connect();
        Query<Order> byCustomer = ORDERS.oneAtATime("customer");
        space.write(new Order(1, 1), TypedSpace.FOREVER);
        space.write(Write.of(new Order(2, 1)).once("A-2", DAY));
        space.claim(byCustomer, Retry.DEFAULT, LONG).orElseThrow().retryIn(DAY, "busy");
        space.write(new Page(1, 1), TypedSpace.FOREVER);
        space.pause(Page.class);
        space.schedule("daily", Schedule.every(DAY), Tick::new).close();

        old.signal("TERM");
        old.awaitExit(LONG);
        start("shop", line).awaitReady();

        await().atMost(LONG)
                .ignoreExceptionsInstanceOf(GridException.class)
                .until(() -> space.count(ORDERS).total() == 2
                        && space.standard().client().version() == FeatureLevel.NEWEST);
        assertThat(space.write(Write.of(new Order(2, 1)).once("A-2", DAY))).isFalse();
        assertThat(space.claim(byCustomer, Retry.DEFAULT, Duration.ZERO)).isEmpty();
        assertThat(space.claim(PAGES, Retry.DEFAULT, Duration.ZERO)).isEmpty();
        assertThat(space.contents(ORDERS)).containsExactly(new Order(2, 1));
        assertThat(space.remove(PAGES)).isOne();
        assertThat(space.unschedule("daily")).isTrue();
    }
}
