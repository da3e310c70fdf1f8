package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.server.net.Limits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.TaskAttempt;
import org.gridspace.vocabulary.Moment;
import org.junit.jupiter.api.Test;

class TaskLeaseRenewalTest {
    /** A space was back within the leases of a job's tasks, and they ended all the same: what it hadn't heard counted as renewed. */
    @Test
    void due_afterARenewalThatDidntGetThere_isAtOnce() throws Exception {
        try (SpaceServer server = SpaceServer.start(
                        new SpaceServerConfig("leases", "127.0.0.1", 0, UUID.randomUUID(), Limits.standard()));
                SpaceClient client = SpaceClient.connect(server.address())) {
            SpaceLease lease = client.write(new TaskAttempt(), 60_000).get();
            var task = new SubmittedTask(1, new TaskFuture<>((Callable<Integer>) () -> 1, Runnable::run));
            Moment sent = Moment.now();
            task.leased(lease, sent, 60_000);
            Moment soon = sent.minus(-Duration.ofSeconds(1).toNanos());
            assertThat(task.due(soon)).isNull();

            task.notRenewed();

            assertThat(task.due(soon)).isSameAs(lease);
        }
    }
}
