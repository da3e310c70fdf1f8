package org.gridspace.worker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import java.util.UUID;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.job.JobIds;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecuredChunkExchangeTest extends SwarmScenario {
    private static final int BYTES = 10_000;
    private static final long LEASE_MILLIS = 600_000;

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private Identity admin;
    private Data data;
    private int tasks;

    @BeforeEach
    void start() throws IOException {
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        admin = Identity.of(authority.own());
        startHost(admin);
        job = JobIds.bind(UUID.randomUUID(), "admin");
        data = store(BYTES, BYTES);
    }

    private Identity lender(String name) throws IOException {
        Path keys = folder.resolve(name);
        authority.exportCredentials(
                new Member("lab", name, Set.of(Role.LENDER), name),
                new CredentialsDirectory(keys),
                new HostPort(host.address().host(), host.address().port()));
        return Identity.load(keys);
    }

    private Worker withTask(Identity identity) throws Exception {
        var worker = new Worker(identity, PeerSettings.DEFAULT);
        QueuedTaskEntry task = QueuedTaskEntry.template(job, tasks++);
        task.queue = TaskQueues.OPEN;
        master.write(task, LEASE_MILLIS).join();
        assertThat(worker.client
                        .takeHeld(task, LEASE_MILLIS, LEASE_MILLIS)
                        .future()
                        .join())
                .isPresent();
        return worker;
    }

    @Test
    void lender_getsChunksFromAnotherLender_onlyWithATaskOfTheJob() throws Exception {
        withTask(lender("first")).download(data);
        Worker withoutTask = new Worker(lender("idle"), PeerSettings.DEFAULT);
        Worker second = withTask(lender("second"));

        withoutTask.download(data);
        second.downloadWithPeer(data);

        assertThat(withoutTask.exchange.bytesFromPeers()).isZero();
        assertThat(second.exchange.bytesFromPeers()).isPositive();
    }

    @Test
    void renew_refusedAtALendersLimit_keepsThePreviousEntry() throws Exception {
        Identity lender = lender("busy");
        var directory = new HolderDirectory(withTask(lender).client, job, ChunkList.contentName(data.blobs()));
        PeerServer server = closing(new PeerServer(lender, PeerSettings.DEFAULT));
        var chunks =
                new ChunkList(master.blobClient(), data.blobs(), data.storage().filled());
        var advertisement = new Advertisement(server, server.listenOn(LOOPBACK), directory, chunks);

        int accepted = 0;
        while (Boolean.TRUE.equals(advertisement.renew().join())) {
            accepted++;
        }

        assertThat(accepted).as("two entries for each of eight workers").isEqualTo(16);
        assertThat(directory.sample().join()).hasSize(1);
        advertisement.withdraw();
        assertThat(directory.sample().join()).isEmpty();
    }

    @Test
    void download_entryNamesTheAddressOfAnotherMember_doesNotUseIt() throws Exception {
        Worker honest = withTask(lender("honest"));
        honest.download(data);
        ChunkHolderEntry real = holders(data).get(0);
        master.take(real, LEASE_MILLIS).future().join();
        Identity impostor = lender("impostor");
        new HolderDirectory(withTask(impostor).client, job, real.content)
                .add(new InetSocketAddress(LOOPBACK, real.port), real.ticket, impostor.credentials())
                .join();

        withTask(lender("reader")).download(data);

        assertThat(honest.exchange.bytesUploaded()).isZero();
    }

    @Test
    void upload_memberIsRevoked_endsDespiteItsTicket() throws Exception {
        withTask(admin).download(data);
        ChunkHolderEntry holder = holders(data).get(0);
        Socket socket = connect(lender("lost"), holder, holder.ticket);
        assertThat(get(socket, data.firstChunk())).isEqualTo(BYTES);

        authority.revoke("lost");
        authority.own().refresh();

        assertThat(get(socket, data.firstChunk())).isNegative();
    }

    @Test
    void upload_oneMemberTakesAllConnections_stillServesAnother() throws Exception {
        withTask(admin).download(data);
        ChunkHolderEntry holder = holders(data).get(0);
        Identity greedy = lender("greedy");
        for (int i = 0; i < PeerServer.MAX_CONNECTIONS; i++) {
            assertThat(get(connect(greedy, holder, holder.ticket), data.firstChunk()))
                    .isEqualTo(BYTES);
        }

        assertThat(get(connect(greedy, holder, holder.ticket), data.firstChunk()))
                .isNegative();
        assertThat(get(connect(lender("modest"), holder, holder.ticket), data.firstChunk()))
                .isEqualTo(BYTES);
    }
}
