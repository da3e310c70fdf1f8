package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Constructor;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.failure.RequestDenied;

/**
 * A client of {@link FullHeapQueriesIT}. Each version of {@code shop.Order} has its own class loader, with its own copy of this
 * class and of the client library.
 */
public final class OrderProgram implements AutoCloseable {
    static final int BATCH = 1_000;

    private static final Duration LEASE = Duration.ofMinutes(5);

    private final Class<?> type;
    private final Query<?> all;
    private final RemoteSpace remote;
    private final TypedSpace space;

    /** Connects to the space. */
    public OrderProgram(String host, int port, UUID id) throws ClassNotFoundException {
        type = Class.forName("shop.Order");
        all = Query.of(type);
        remote = new RemoteSpace(new SpaceAddress(host, port, id, "shop"));
        space = remote.typed();
    }

    /** Writes a batch of orders, each of another customer. Returns false if the space is full. */
    public boolean write(int from) throws ReflectiveOperationException {
        Constructor<?> order = type.getConstructors()[0];
        var batch = new ArrayList<Object>();
        for (int number = from; number < from + BATCH; number++) {
            Object[] values = {"customer-" + number, number, number / 2};
            batch.add(order.newInstance(Arrays.copyOf(values, order.getParameterCount())));
        }
        try {
            space.writeAll(batch, TypedSpace.FOREVER);
            return true;
        } catch (RequestDenied e) {
            assertThat(e).hasMessageContaining("the space is full");
            return false;
        }
    }

    /** Sends queries whose indexes together need several times the free heap. Removes no entry. */
    public void query(int orders) throws InterruptedException {
        for (String field : List.of("customer", "number", "cents")) {
            for (Query<?> query : List.of(all, all.where("number").atLeast(orders - 1))) {
                space.claim(query.oneAtATime(field), Retry.attempts(1), Duration.ZERO)
                        .orElseThrow()
                        .postpone(Duration.ZERO, "later");
            }
            assertThat(space.read(all.orderBy(field), Duration.ZERO).toString()).contains("number=0,");
            assertThat(space.read(all.where("cents").is(7).orderBy(field), Duration.ZERO)
                            .toString())
                    .contains("number=14,");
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

    /** Starts a consumer with groups, which counts each order down. */
    public AutoCloseable consume(CountDownLatch left) {
        return space.consume(all.oneAtATime("customer"), 4, order -> {
            left.countDown();
            return List.of();
        });
    }

    /** Takes orders under one transaction until that is refused, and aborts the transaction. */
    public void takeTooMuch() {
        try (TypedTransaction transaction = space.begin(LEASE)) {
            assertThatThrownBy(() -> {
                        while (takeBatch(transaction) > 0) {
                            // Takes the next batch.
                        }
                    })
                    .isInstanceOf(RequestDenied.class)
                    .hasMessageContaining("too full to lock");
        }
    }

    /** Takes all orders by their numbers, with one transaction for each batch, and returns their number. */
    public int drain() throws InterruptedException {
        int sum = 0;
        int taken;
        do {
            try (TypedTransaction transaction = space.begin(LEASE)) {
                taken = takeBatch(transaction);
                transaction.commit();
            }
            sum += taken;
        } while (taken > 0);
        return sum;
    }

    private int takeBatch(TypedTransaction transaction) throws InterruptedException {
        return transaction
                .space()
                .takeAll(all.orderBy("number"), Long.MAX_VALUE, Duration.ZERO)
                .size();
    }

    /** Returns the number of orders in the space. */
    public long count() {
        return space.count(all).total();
    }

    @Override
    public void close() throws RemoteException {
        remote.client().close();
    }
}
