package org.gridspace.benchmarks.log;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.log.CommandLog;

/** A replica that only counts the commands applied to it. Confined to the thread of its log. */
final class CountingReplica implements CommandLog.Replica {
    private static final CommandOutcome DONE = new CommandOutcome.Done();

    private final CountDownLatch leads;
    private long count;

    /** Creates a replica that counts down the latch when it becomes the leader. */
    CountingReplica(CountDownLatch leads) {
        this.leads = leads;
    }

    @Override
    public CommandOutcome apply(Command command, long nowMillis) {
        count++;
        return DONE;
    }

    @Override
    public CommandLog.Snapshot image() {
        byte[] image = {(byte) count};
        return out -> out.write(image);
    }

    @Override
    public void restore(InputStream image) throws IOException {
        count = image.read();
    }

    @Override
    public void leads() {
        leads.countDown();
    }

    @Override
    public void follows() {}

    @Override
    public void members(List<CommandLog.Member> members) {}
}
