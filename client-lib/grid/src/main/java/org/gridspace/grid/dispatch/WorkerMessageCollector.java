package org.gridspace.grid.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.jini.core.entry.Entry;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.jspecify.annotations.Nullable;

/** Takes the messages of one type that a job's workers send to its master from the space, one at a time. Thread-safe. */
final class WorkerMessageCollector<T extends Entry> {
    private final Supplier<@Nullable SpaceLink> links;
    private final T template;
    private final Consumer<T> handler;
    private final Executor threads;

    @GuardedBy("this")
    private @Nullable PendingMatch<T> take;

    @GuardedBy("this")
    private @Nullable SpaceClient takingFrom;

    @GuardedBy("this")
    private boolean isClosed;

    /** @param threads an executor for blocking work, which calls the handler */
    WorkerMessageCollector(Supplier<@Nullable SpaceLink> links, T template, Consumer<T> handler, Executor threads) {
        this.links = links;
        this.template = template;
        this.handler = handler;
        this.threads = threads;
    }

    /** Starts a take unless one is pending. Called periodically, so that a failed take is repeated. Does not block. */
    synchronized void listen() {
        SpaceLink link = links.get();
        if (isClosed || link == null || take != null && takingFrom == link.client()) {
            return;
        }
        PendingMatch<T> next = link.client().take(template, Long.MAX_VALUE);
        take = next; // a take in a space that has been replaced ends with its session
        takingFrom = link.client();
        next.future()
                .thenAcceptAsync(found -> found.ifPresent(handler), threads)
                .whenComplete((done, failure) -> onEnded(next, failure == null));
    }

    private synchronized void onEnded(PendingMatch<T> ended, boolean hasSucceeded) {
        if (!ended.equals(take)) {
            return;
        }
        take = null;
        if (hasSucceeded) {
            listen();
        }
    }

    synchronized void close() {
        isClosed = true;
        if (take != null) {
            take.withdraw();
        }
    }
}
