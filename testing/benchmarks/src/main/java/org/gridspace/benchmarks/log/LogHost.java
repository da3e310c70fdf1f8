package org.gridspace.benchmarks.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.RaftHost;
import org.gridspace.server.replication.RaftHostConfig;
import org.gridspace.server.replication.disk.CommandFormat;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.ReplicaContext;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;

/**
 * Main class of a process that hosts replicated logs. The arguments are its data directory, the number of logs to
 * create, the number of warm-up writes, and the ID and address of each other replica host. The process prints its own
 * ID and address after setup and warm-up, and exits when its standard input is closed.
 */
public final class LogHost {
    private static final int FIELD_BYTES = 200;

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final RaftHost host;

    private LogHost(Path folder) throws IOException {
        host = RaftHost.open(RaftHostConfig.in(folder, Durability.ASYNC, Identity.ANONYMOUS));
        host.invitations(space -> {
            RatisLog log = host.join(context(space, new CountDownLatch(1)));
            log.start();
            return log;
        });
    }

    /** Starts the host. The class comment describes the arguments. */
    public static void main(String[] args) throws IOException, InterruptedException {
        PrintStream out = System.out;
        Supervised.exitOnEndOfInput(out);
        var own = new LogHost(Path.of(args[0]));
        List<HostPeer> others = new ArrayList<>();
        for (int i = 3; i < args.length; i += 2) {
            others.add(new HostPeer(args[i], args[i + 1], "127.0.0.1:1"));
        }
        for (int i = 0; i < Integer.parseInt(args[1]); i++) {
            RatisLog log = own.create(others);
            if (i == 0) {
                own.warmUp(log, Integer.parseInt(args[2]));
            }
        }
        out.println("@ready " + own.host.id() + " " + own.host.address());
        out.flush();
    }

    private RatisLog create(List<HostPeer> others) throws IOException, InterruptedException {
        UUID space = UUID.randomUUID();
        var leads = new CountDownLatch(1);
        RatisLog log = host.create(context(space, leads));
        log.start();
        leads.await();
        host.members().change(space, others, List.of());
        return log;
    }

    private void warmUp(RatisLog log, int writes) throws InterruptedException {
        var applied = new CountDownLatch(writes);
        thread.execute(() -> write(log, 1, applied));
        applied.await();
    }

    /** Submits writes one after another until the latch reaches zero. */
    private static void write(RatisLog log, long number, CountDownLatch left) {
        var entry = new NewEntry(1, new byte[FIELD_BYTES], Long.MAX_VALUE);
        log.submit(new Command.Origin(1, number).asks(n -> new Request.Write(n, 0, entry)), number, (outcome, now) -> {
            left.countDown();
            if (left.getCount() > 0) {
                write(log, number + 1, left);
            }
        });
    }

    private ReplicaContext context(UUID space, CountDownLatch leads) {
        return new ReplicaContext(
                space, thread, new CountingReplica(leads), CommandFormat.STANDARD, "127.0.0.1:1", failure -> {
                    throw new IllegalStateException(failure);
                });
    }
}
