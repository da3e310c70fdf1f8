package org.gridspace.server.net;

import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Identity;

/**
 * Checks the Unix user of a new connection on a thread of its own, because the time for that grows with the number of the
 * machine's sockets. Thread-safe.
 */
final class LocalUserCheck {
    private static final Executor THREAD = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("gridspace-local-users").factory());

    private LocalUserCheck() {}

    /** Closes the channel, or runs {@code serve} on its event loop. Nothing is read from the channel until then. */
    static void admit(Channel channel, Identity identity, Runnable serve) {
        if (!identity.checksUsersAt(channel.localAddress())) {
            serve.run();
            return;
        }
        channel.config().setAutoRead(false);
        var unused = CompletableFuture.supplyAsync(
                        () -> identity.excludes(channel.localAddress(), channel.remoteAddress()), THREAD)
                .whenCompleteAsync(
                        (isExcluded, failure) -> {
                            if (failure != null || isExcluded || !channel.isActive()) {
                                channel.close();
                            } else {
                                serve.run();
                                channel.config().setAutoRead(true);
                            }
                        },
                        channel.eventLoop());
    }
}
