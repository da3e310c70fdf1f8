package org.gridspace.local.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.grid.GridLock;
import org.gridspace.junit.GridTest;
import org.gridspace.task.sync.GridSemaphore;

/** Runs the Java blocks of {@code docs/guides/locks.md}. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the guide prints
class LocksGuideTest extends GuideFixture {
    record Scene(int frame) {}

    @GridTest
    void semaphore_getsItsPermitBack() throws Exception {
        GridSemaphore licenses = new GridSemaphore(3);

        licenses.acquire();
        try {
            System.out.println("One of at most three threads");
        } finally {
            licenses.release();
        }

        awaitPrinted("One of at most three threads");
        assertThat(licenses.availablePermits()).isEqualTo(3);
    }

    @GridTest
    void keptQueue_hasItsCapacity_andARemovedQueueStartsEmpty() {
        grid.<String>queue("orders").add("A-7");

        grid.keep(grid.queue("mails", 100));
        grid.remove(grid.queue("orders"));

        assertThat(grid.queue("mails").remainingCapacity()).isEqualTo(100);
        assertThat(grid.queue("orders").size()).isZero();
    }

    @GridTest
    void guardedTransactions_eachAdvanceTheScene() throws Exception {
        for (int i = 0; i < 2; i++) {
            GridLock lock = grid.lock("scene");
            lock.lock();
            try (TypedTransaction transaction =
                    TypedSpace.of(lock.guard(grid.space())).begin(Duration.ofSeconds(30))) {
                Scene scene = transaction
                        .space()
                        .take(Query.of(Scene.class), Duration.ZERO)
                        .orElse(new Scene(0));
                transaction.space().write(new Scene(scene.frame() + 1), TypedSpace.FOREVER);
                transaction.commit();
            } finally {
                lock.unlock();
            }
        }

        assertThat(ready(Scene.class)).containsExactly(new Scene(2));
    }
}
