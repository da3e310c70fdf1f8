package org.gridspace.spring;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClients;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Keeps the sessions of an exiting JVM open until Spring has closed the context, so that the last HTTP requests can write. The
 * shutdown hooks of Gridspace and Spring run concurrently. Thread-safe.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ExitOrder implements ApplicationListener<ContextClosedEvent>, AutoCloseable {
    /** The application may have turned Spring's hook off. */
    private static final long BEGIN_SECONDS = 1;

    private static final long END_SECONDS = 120;

    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Runnable remove = SpaceClients.delayExit(this::awaitContext);

    private void awaitContext() {
        try {
            if (closing.await(BEGIN_SECONDS, TimeUnit.SECONDS)) {
                closed.await(END_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        closing.countDown();
    }

    @Override
    public void close() {
        remove.run();
        closing.countDown();
        closed.countDown();
    }
}
