package org.gridspace.cli.system.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.disk.Os;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.task.GridCallable;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the clause for a worker's owner gives to that owner's tasks, and that nobody else gets it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class OwnersGrantIT {
    private static final long MEBI = 1 << 20;

    private SecuredGrid secured;
    private WorkerNode worker;
    private Grid owner;
    private Grid stranger;
    private String file;

    private record Look(String file) implements GridCallable<List<Object>> {
        @Override
        public List<Object> call() {
            return List.of(Files.exists(Path.of(file)), Runtime.getRuntime().maxMemory() > 1_000 * MEBI);
        }
    }

    /** Returns when it has begun and ended. */
    private record Allocate(int mebibytes) implements GridCallable<long[]> {
        @Override
        public long[] call() {
            long start = System.nanoTime();
            var array = new byte[mebibytes << 20];
            return new long[] {start, System.nanoTime(), array.length};
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path data = Files.createDirectory(Os.setMode(folder, "rwxr-xr-x").resolve("data"));
        file = Files.writeString(Os.setMode(data, "rwxr-xr-x").resolve("a.txt"), "private")
                .toString();
        Path policy = Files.writeString(
                folder.resolve("owner.policy"),
                Files.readString(SourceCheckout.file("policy/worker.policy"))
                        + "grant principal org.gridspace.policy.OwnerPrincipal \"self\" { permission java.io.FilePermission \""
                        + data + "/-\", \"read\";"
                        + " permission java.net.SocketPermission \"127.0.0.1:9\", \"connect\"; };");
        secured = new SecuredGrid("owners", folder);
        Identity identity = Identity.load(secured.issue("jos-server", Role.WORKER, "jo"));
        worker = WorkerNode.start(
                WorkerConfig.of(secured.network(identity), policy).withSlots(2).withMemory(3_600 * MEBI));
        owner = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"));
        stranger = secured.connect(secured.issue("eves-laptop", Role.USER, "eve"));
    }

    @AfterAll
    void stop() throws Exception {
        worker.close();
        secured.close();
    }

    @Test
    void ownersClause_appliesToTheOwnerAlone() throws Exception {
        assertThat(worker.acceptsUntrusted())
                .as("although the owner's tasks can reach a host")
                .isTrue();
        for (int round = 0; round < 2; round++) {
            try (GridExecutor own = owner.executor("own");
                    GridExecutor other = stranger.executor(
                            "other", JobOptions.builder().trust("jo").build())) {
                assertThat(own.submit(new Look(file)).get()).containsExactly(true, true);
                assertThat(other.submit(new Look(file)).get()).containsExactly(false, false);
            }
        }
    }

    @Test
    void memory_moreThanASlotsShare_isGrantedToOneTaskAtATime() throws Exception {
        try (GridExecutor pool =
                owner.executor("large", JobOptions.builder().memory("1700m").build())) {
            List<Future<long[]>> both = pool.invokeAll(List.of(new Allocate(1_500), new Allocate(1_500)));
            long[] one = both.get(0).get();
            long[] other = both.get(1).get();

            assertThat(one[1] < other[0] || other[1] < one[0])
                    .as("they do not overlap")
                    .isTrue();
        }
    }
}
