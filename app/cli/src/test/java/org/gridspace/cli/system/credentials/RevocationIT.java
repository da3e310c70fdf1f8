package org.gridspace.cli.system.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridHandle;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.JobIds;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobKeyEntry;
import org.gridspace.job.JobKeyExchange;
import org.gridspace.job.JobKeyRequestEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.task.GridCallable;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.job.JobDescriptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/**
 * Revokes a machine of the owner {@code jo} while a program of that owner is running. Remaining members of other owners
 * then use the machine's private key, its copy of the owner's secret, and the keys that it received for an earlier job.
 * Only trusted bytes may contain a {@link URL}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RevocationIT {
    private static final long WAIT_MILLIS = SecuredGrid.TIMEOUT.toMillis();

    private SecuredGrid secured;
    private Grid program;
    private SpaceClient lender;
    private RemoteSpace otherUser;
    private Identity revoked;
    private OwnerSecret secret;
    private JobKey earlierKey;
    private GridHandle<Object> named;

    private record Link() implements GridCallable<Object> {
        @Override
        public Object call() throws IOException {
            return new URL("http://127.0.0.1/marker");
        }
    }

    private record Password() implements GridCallable<String> {
        @Override
        public String call() {
            return System.getProperty("revocation.test.password", "withheld");
        }
    }

    @BeforeAll
    void revokeAMachine(@TempDir Path folder) throws Exception {
        secured = new SecuredGrid("revocation", folder);
        program = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"));
        lender = space(secured.connect(secured.issue("eves-server", Role.LENDER, "eve")))
                .client();
        otherUser = space(secured.connect(secured.issue("eves-laptop", Role.USER, "eve")));
        revoked = Identity.load(secured.issue("jos-server", Role.WORKER, "jo"));
        secret = OwnerSecret.load(OwnerSecret.file(revoked));
        GridExecutor earlier = program.executor("earlier");
        earlierKey = requestKey(start(earlier, "earlier"), revoked).orElseThrow();
        earlier.shutdownNow();
        named = program.handle("named", Object.class, () -> "first");
        writeWithEarlierKey("/before");
        assertThat(named.<String>read(Object::toString)).endsWith("/before");

        secured.issue("labs-server", Role.LENDER, "lab");
        revokeAndWait("labs-server");
        writeWithEarlierKey("/other-owner");
        assertThat(named.<String>read(Object::toString))
                .as("revoking a member of another owner keeps the key")
                .endsWith("/other-owner");
        revokeAndWait("jos-server");
    }

    @AfterAll
    void stop() throws Exception {
        secured.close();
    }

    /** The program opens no connection to the space meanwhile, so it has to ask for the revocation list. */
    private void revokeAndWait(String member) throws Exception {
        secured.revoke(member);
        MemberCredentials credentials = space(program).client().credentials();
        await().atMost(SecuredGrid.TIMEOUT)
                .until(() -> credentials.revoked().names().contains(member));
    }

    private static RemoteSpace space(Grid grid) {
        return (RemoteSpace) grid.space();
    }

    /** Submits a task, and returns the job's entry as the lender sees it. */
    private JobSpecEntry start(GridExecutor pool, String name) throws Exception {
        pool.submit(new Link());
        var template = new JobSpecEntry();
        template.name = name;
        return lender.read(template, WAIT_MILLIS).future().get().orElseThrow();
    }

    /** Lets the lender pass on a member's request for the key of a job. */
    private Optional<JobKey> requestKey(JobSpecEntry job, Identity member) throws Exception {
        var exchange = new JobKeyExchange(job.job, member.credentials());
        lender.write(exchange.request(), JobKeyRequestEntry.LEASE_MILLIS).get();
        JobKeyEntry reply = lender.read(JobKeyEntry.replyTo(exchange.request()), WAIT_MILLIS)
                .future()
                .get()
                .orElseThrow();
        return exchange.keyIn(reply, job.keyId);
    }

    private static byte[] namedObjectsKey(JobKey key) {
        return Arrays.copyOfRange(key.sandboxKeys(), TaskDataKey.KEY_BYTES, 2 * TaskDataKey.KEY_BYTES);
    }

    private void writeWithEarlierKey(String path) throws Exception {
        var key = new TaskDataKey(namedObjectsKey(earlierKey));
        HeapCalls calls = HeapCalls.plain(otherUser, RevocationIT.class, Object.class, () -> key);
        SharedHeap heap = SharedHeap.open(
                calls.find("share:named", 60_000), calls, otherUser.client().identity(), 60_000);
        var cell = (Cell) heap.root(1, Cell::new);
        cell.enter();
        cell.value(new URL("http://127.0.0.1" + path));
        cell.exit();
        calls.close();
        heap.forget();
    }

    @Test
    void namedObject_writtenWithTheEarlierKey_isNotTrusted() throws Exception {
        writeWithEarlierKey("/after");

        assertThatThrownBy(() -> named.read(Object::toString)).hasStackTraceContaining("java.net.URL");
    }

    @Test
    void keysOfANewJob_goOnlyToTheOwnersRemainingMachines() throws Exception {
        GridExecutor pool = program.executor(
                "new", JobOptions.builder().trustedWorkersOnly().build());
        try {
            JobSpecEntry job = start(pool, "new");

            assertThat(requestKey(job, revoked)).isEmpty();
            assertThat(job.keyId)
                    .isNotIn(
                            earlierKey.id(),
                            JobKey.derive(job.job, null, secret).id(),
                            JobKey.derive(job.job, revoked.credentials(), secret)
                                    .id());
            JobKey key = requestKey(job, Identity.load(secured.issue("jos-desktop", Role.WORKER, "jo")))
                    .orElseThrow();
            assertThat(namedObjectsKey(key)).isNotEqualTo(namedObjectsKey(earlierKey));
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    @SetSystemProperty(key = "revocation.test.password", value = "MOCK")
    void lender_withTheOwnersSecret_getsNoSecretAndReturnsNoTrustedResult() throws Exception {
        Identity identity = Identity.load(secured.issue("eves-desktop", Role.LENDER, "eve"));
        WorkerConfig config = WorkerConfig.of(secured.network(identity), SourceCheckout.file("policy/worker.policy"))
                .withSlots(1)
                .withSecret(OwnerSecret.file(revoked));
        try (WorkerNode worker = WorkerNode.start(config);
                GridExecutor pool = program.executor(
                        "lent", JobOptions.builder().anyWorker().build())) {
            assertThat(worker.awaitRegistered(SecuredGrid.TIMEOUT)).isTrue();
            assertThat(pool.submit(new Password()).get()).isEqualTo("withheld");
            assertThatThrownBy(() -> pool.submit(new Link()).get())
                    .hasMessageContainingAll("java.net.URL", "acceptResults");
        }
    }

    @Test
    void job_provenWithTheOwnersSecret_isNotTheOwnersWithoutARemainingMembersSignature() throws Exception {
        SpaceClient worker = space(secured.connect(secured.issue("jos-tablet", Role.WORKER, "jo")))
                .client();
        MemberCredentials stranger = otherUser.client().credentials();
        for (MemberCredentials signer : Arrays.asList(null, revoked.credentials(), stranger)) {
            assertThat(isOwnJob(worker, signer)).isFalse();
        }
        MemberCredentials remaining = space(program).client().credentials();
        assertThat(isOwnJob(worker, remaining)).isTrue();
    }

    private boolean isOwnJob(SpaceClient worker, MemberCredentials signer) throws Exception {
        var job = new JobSpecEntry();
        job.job = JobIds.create(otherUser.client().credentials());
        job.owner = secret.owner();
        job.keyId = JobKey.derive(job.job, null, secret).id();
        job.attestation = Owner.attest(signer, job.statement());
        return new JobDescriptor(worker, job.job, job, secret).isOwn();
    }
}
