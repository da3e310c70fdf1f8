package org.gridspace.worker.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.job.JobIds;
import org.gridspace.job.LocalValue;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.ValueReplyEntry;
import org.gridspace.job.ValueRequestEntry;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests of a lender that has leased a task in a secured space. */
class ValueRequestsTest {
    private static final long LEASE_MILLIS = 30_000;
    private static final BlobReference BLOB = new BlobReference(1, ChunkHash.of(new byte[1]));

    private final UUID job = JobIds.bind(UUID.randomUUID(), "admin");
    private SpaceServer host;
    private SpaceClient master;
    private SpaceClient lender;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        Identity admin = Identity.of(authority.own());
        host = SpaceServer.start(
                new SpaceServerConfig("values", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard())
                        .as(admin));
        authority.exportCredentials(
                new Member("lab", "lender", Set.of(Role.LENDER), "lender"),
                new CredentialsDirectory(folder.resolve("lender")),
                new HostPort(host.address().host(), host.address().port()));
        master = SpaceClient.connect(host.address(), admin);
        lender = SpaceClient.connect(host.address(), Identity.load(folder.resolve("lender")));
        QueuedTaskEntry task = QueuedTaskEntry.template(job, 0);
        task.queue = TaskQueues.OPEN;
        master.write(task, 10 * LEASE_MILLIS).join();
        lender.takeHeld(task, LEASE_MILLIS, 10 * LEASE_MILLIS).future().join().orElseThrow();
    }

    @AfterEach
    void stop() {
        lender.close();
        master.close();
        host.close();
    }

    private ValueRequests.Question question(int number) {
        return new ValueRequests.Question(job, null, new LocalValue(new UUID(0, number), 1, 1));
    }

    @Test
    void blobOf_manyValuesThatEachTaskReads_asksOncePerJob() {
        var requests = new ValueRequests(ForkJoinPool.commonPool(), LEASE_MILLIS);
        for (int i = 0; i < 1_100; i++) {
            CompletableFuture<BlobReference> blob = requests.blobOf(question(i), lender, () -> true);
            ValueRequestEntry request = master.take(ValueRequestEntry.template(job), LEASE_MILLIS)
                    .future()
                    .join()
                    .orElseThrow();
            master.write(ValueReplyEntry.to(request, null, BLOB.toString()), LEASE_MILLIS);
            assertThat(blob.join()).isEqualTo(BLOB);
        }

        assertThat(requests.blobOf(question(0), lender, () -> false)).isCompletedWithValue(BLOB);
        requests.end(job);
        assertThat(requests.blobOf(question(0), lender, () -> false)).isCompletedExceptionally();
    }

    @Test
    void blobOf_atTheLimitOnMessages_asksAgainUntilTheTaskEnds() {
        assertThatThrownBy(() -> {
                    while (true) {
                        lender.write(ValueRequestEntry.template(job), LEASE_MILLIS)
                                .join();
                    }
                })
                .hasMessageContaining("too many");
        var rounds = new AtomicInteger();

        CompletableFuture<BlobReference> blob = new ValueRequests(ForkJoinPool.commonPool(), 10)
                .blobOf(question(0), lender, () -> rounds.incrementAndGet() <= 3);

        assertThatThrownBy(blob::join).hasRootCauseMessage("the task has ended");
    }
}
