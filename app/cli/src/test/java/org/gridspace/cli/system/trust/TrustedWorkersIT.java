package org.gridspace.cli.system.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Query;
import org.gridspace.client.ResultOptions;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.JobIds;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobKeyEntry;
import org.gridspace.job.JobKeyExchange;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.task.GridCallable;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests whom a job trusts, in a secured grid with a lender of the owner {@code lab} and, for some tests, a worker of the
 * program's own owner. An untrusted worker may not return a {@link URL}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class TrustedWorkersIT {
    private static final String ADDRESS = "http://127.0.0.1/marker";

    private SecuredGrid secured;
    private Grid grid;
    private WorkerNode lender;

    private record Link() implements GridCallable<Object> {
        @Override
        public Object call() throws IOException {
            return new URL(ADDRESS);
        }
    }

    private record Square(int number) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return number * number;
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        secured = new SecuredGrid("trust", folder);
        lender = secured.worker("labs-server", Role.LENDER, "lab");
        grid = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"));
    }

    @AfterAll
    void stop() throws Exception {
        lender.close();
        secured.close();
    }

    private GridExecutor job(JobOptions.Builder options) {
        return grid.executor("trust", options.build());
    }

    @Test
    void refusedResult_withoutATrustedWorker_namesTheClassAndTheOption() {
        try (GridExecutor pool = job(JobOptions.builder().anyWorker())) {
            assertThatThrownBy(() -> pool.submit(new Link()).get())
                    .hasMessageContainingAll("java.net.URL", "acceptResults");
        }
    }

    @Test
    void trust_ofTheLendersOwner_admitsItsWorkerAndAnyResult() throws Exception {
        try (GridExecutor pool = job(JobOptions.builder().trust("lab"))) {
            assertThat(pool.submit(new Link()).get()).hasToString(ADDRESS);
        }
    }

    @Test
    void defaultJob_waitsForAWorkerOfItsOwner_whileOtherJobsRunOnTheLender() throws Exception {
        try (GridExecutor pulled = job(JobOptions.builder());
                GridExecutor assigned =
                        job(JobOptions.builder().trustedWorkersOnly().pickWorkers());
                GridExecutor open = job(JobOptions.builder().anyWorker())) {
            List<GridFuture<Integer>> confidential =
                    List.of(pulled.submit(new Square(2)), assigned.submit(new Square(3)));
            assertThat(open.submit(new Square(4)).get()).isEqualTo(16);
            assertThat(confidential).noneMatch(GridFuture::isDone);

            try (WorkerNode own = secured.worker("jos-server", Role.WORKER, "jo")) {
                assertThat(confidential).extracting(GridFuture::get).containsExactly(4, 9);
                assertThat(confidential)
                        .allSatisfy(task -> assertThat(task.worker()).contains(own.id()));
            }
        }
    }

    @Test
    void consume_forUntrustedWorkersInAJobThatHasBegunWithout_namesTheOption() {
        try (GridExecutor pool = job(JobOptions.builder())) {
            pool.submit(new Square(2)).cancel(true);
            ConsumeOptions open = ConsumeOptions.builder()
                    .results(ResultOptions.DEFAULT.acceptFromUntrusted(Work.class))
                    .build();

            assertThatThrownBy(() -> pool.consume(Query.of(Work.class), open, work -> List.of()))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("anyWorker()");
        }
    }

    record Work(int number) {}

    @Test
    void refusedResult_withATrustedWorker_isComputedThere() throws Exception {
        try (WorkerNode own = secured.worker("jos-desktop", Role.LENDER, "jo");
                GridExecutor pool = job(JobOptions.builder().anyWorker())) {
            await().atMost(SecuredGrid.TIMEOUT.multipliedBy(2)).until(() -> {
                List<GridFuture<Object>> links = List.of(pool.submit(new Link()), pool.submit(new Link()));
                assertThat(links).extracting(link -> link.get().toString()).containsOnly(ADDRESS);
                assertThat(links).allSatisfy(link -> assertThat(link.worker()).contains(own.id()));
                return links.stream().anyMatch(link -> link.history().contains("running again on a trusted worker"));
            });
        }
    }

    @Test
    void keyRequest_ofAnUntrustedMemberOrWithAnotherKey_getsNoKey() throws Exception {
        MemberCredentials master =
                Identity.load(secured.issue("jos-phone", Role.USER, "jo")).credentials();
        MemberCredentials own =
                Identity.load(secured.issue("jos-tablet", Role.LENDER, "jo")).credentials();
        MemberCredentials other =
                Identity.load(secured.issue("eve", Role.LENDER)).credentials();
        UUID job = JobIds.create(master);
        JobKey key = JobKey.derive(job, master, null);
        var honest = new JobKeyExchange(job, own);
        var stranger = new JobKeyExchange(job, other);

        JobKeyEntry reply = JobKeyExchange.reply(honest.request(), key, master, "jo"::equals);

        assertThat(honest.keyIn(reply, key.id())).contains(key);
        assertThat(honest.keyIn(reply, key.id()).orElseThrow().sandboxKeys()).isEqualTo(key.sandboxKeys());
        JobKeyEntry toOtherOwner = JobKeyExchange.reply(stranger.request(), key, master, "eve"::equals);
        assertThat(stranger.keyIn(toOtherOwner, key.id()).orElseThrow().sandboxKeys())
                .isEqualTo(key.taskDataKey());
        assertThat(honest.keyIn(reply, "the ID of another key")).isEmpty();
        assertThat(stranger.keyIn(reply, key.id())).isEmpty();
        assertThat(JobKeyExchange.reply(stranger.request(), key, master, "jo"::equals).sealedKey)
                .isNull();
        stranger.request().attestation = honest.request().attestation; // copied from the space
        assertThat(JobKeyExchange.reply(stranger.request(), key, master, "jo"::equals).sealedKey)
                .isNull();
    }
}
