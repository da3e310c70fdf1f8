package org.gridspace.cli.system.storage;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.tools.ToolProvider;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.failure.RequestDenied;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests that build indexes and locks, on a host whose heap is full of small entries. */
class FullHeapQueriesIT {
    private static final int BATCH = 1_000;

    @TempDir
    Path folder;

    private final List<URLClassLoader> loaders = new ArrayList<>();
    private final List<Class<?>> versions = new ArrayList<>();
    private KeptGrid grid;

    @BeforeEach
    void start() throws Exception {
        grid = new KeptGrid(folder);
        for (String more : List.of("", ", String note", ", String address, String note")) {
            Path classes = Files.createDirectory(folder.resolve("version" + versions.size()));
            Path source = Files.writeString(
                    classes.resolve("Order.java"),
                    "package shop; public record Order(String customer, int number, int cents" + more + ") {}");
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                    .isZero();
            var loader = new URLClassLoader(
                    new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
            loaders.add(loader);
            versions.add(loader.loadClass("shop.Order"));
        }
    }

    @AfterEach
    void stop() throws Exception {
        grid.close();
        for (URLClassLoader loader : loaders) {
            loader.close();
        }
    }

    private Launched host() {
        String data = grid.data("shop").toString();
        Launched host = grid.add(Launched.gridspaceIn(
                folder,
                List.of("-Xmx96m"),
                "space",
                "shop",
                "--tracker",
                grid.tracker(),
                "--data",
                data,
                "--durability",
                "async"));
        host.awaitReady();
        return host;
    }

    private TypedSpace space() throws Exception {
        return ((RemoteSpace) grid.find("shop")).typed();
    }

    /** Writes orders of all versions, each of another customer, until the space is full. Returns their number. */
    private int fill(TypedSpace space) throws Exception {
        for (int written = 0; ; written += BATCH) {
            Constructor<?> order =
                    versions.get(written / BATCH % versions.size()).getConstructors()[0];
            var batch = new ArrayList<Object>();
            for (int number = written; number < written + BATCH; number++) {
                Object[] values = {"customer-" + number, number, number / 2};
                batch.add(order.newInstance(Arrays.copyOf(values, order.getParameterCount())));
            }
            try {
                space.writeAll(batch, TypedSpace.FOREVER);
            } catch (RequestDenied e) {
                assertThat(e).hasMessageContaining("the space is full");
                return written;
            }
        }
    }

    /** Sends queries whose indexes together need several times the free heap. Removes no entry. */
    private static void query(TypedSpace space, Class<?> version, int orders) throws Exception {
        Query<?> all = Query.of(version);
        for (String field : List.of("customer", "number", "cents")) {
            for (Query<?> query : List.of(all, all.where("number").atLeast(orders - 1))) {
                space.claim(query.oneAtATime(field), Retry.attempts(1), Duration.ZERO)
                        .orElseThrow()
                        .release();
            }
            assertThat(space.read(all.orderBy(field), Duration.ZERO)).isPresent();
            assertThat(space.read(all.where("cents").is(7).orderBy(field), Duration.ZERO))
                    .get()
                    .asString()
                    .contains("number=14");
        }
        assertThat(space.count(all.where("cents").atLeast(100)).total()).isEqualTo(orders - 200);
        Query<?> last = all.where("customer").is("customer-" + (orders - 1));
        Query<?> byNumber = all.where("number").is(orders - 1);
        for (Query<?> query : List.of(last, byNumber, last.where("number").is(orders - 1))) {
            assertThat(space.count(query).total()).isOne();
            assertThat(space.count(query.where("cents").is(orders / 2 - 1)).total())
                    .isOne();
        }
    }

    @Test
    void host_filledWithOneGroupPerEntry_answersQueriesOfThreeVersions_startsAgain_andDrains() throws Exception {
        Launched first = host();
        TypedSpace space = space();
        int orders = fill(space);
        assertThat(orders).isGreaterThan(200_000);
        for (Class<?> version : versions) {
            query(space, version, orders);
        }
        first.kill();

        host();

        for (Class<?> version : versions) {
            query(space, version, orders);
        }
        var left = new CountDownLatch(orders);
        var consumers = new ArrayList<EntryConsumer>();
        try {
            for (Class<?> version : versions) {
                consumers.add(space.consume(Query.of(version).oneAtATime("customer"), 4, order -> {
                    left.countDown();
                    return List.of();
                }));
            }
            assertThat(left.await(3, MINUTES)).as("%s", consumers).isTrue();
        } finally {
            consumers.forEach(EntryConsumer::close);
        }
        assertThat(space.count(Query.of(versions.get(0))).total()).isZero();
    }

    @Test
    void transaction_thatTakesAllOfAFullSpace_isRefusedInTime_andSmallerOnesDrainIt() throws Exception {
        Launched first = host();
        TypedSpace space = space();
        int orders = fill(space);
        Query<?> all = Query.of(versions.get(0));
        try (TypedTransaction transaction = space.begin(Duration.ofMinutes(5))) {
            assertThatThrownBy(() -> {
                        while (!transaction
                                .space()
                                .takeAll(all, orders, Duration.ZERO)
                                .isEmpty()) {
                            // Takes the next batch.
                        }
                    })
                    .isInstanceOf(RequestDenied.class)
                    .hasMessageContaining("too full to lock");
        }
        first.kill();

        host();

        for (int left = orders; left > 0; ) {
            try (TypedTransaction transaction = space.begin(Duration.ofMinutes(5))) {
                List<?> taken = transaction.space().takeAll(all, orders, Duration.ofSeconds(30));
                transaction.commit();
                assertThat(taken).isNotEmpty();
                left -= taken.size();
            }
        }
        assertThat(space.count(all).total()).isZero();
    }
}
