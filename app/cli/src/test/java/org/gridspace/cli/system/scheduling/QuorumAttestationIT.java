package org.gridspace.cli.system.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.client.Held;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.task.GridCallable;
import org.gridspace.travel.ResultHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which signed results a master counts toward a quorum, in a secured grid whose lenders the test plays. */
class QuorumAttestationIT {
    private static final long WAIT_MILLIS = SecuredGrid.TIMEOUT.toMillis();

    private record Square(int number) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return number * number;
        }
    }

    /** A lender that signs its first result for another task than the assigned one, and later results correctly. */
    private static final class Lender {
        private final SpaceClient client;
        private final WorkerOfferEntry offer = new WorkerOfferEntry();
        private int results;

        Lender(SecuredGrid secured, String name) throws Exception {
            client = ((RemoteSpace)
                            secured.connect(secured.issue(name, Role.LENDER)).space())
                    .client();
            offer.job =
                    client.read(new JobSpecEntry(), WAIT_MILLIS).future().get().orElseThrow().job;
            offer.worker = ServiceIds.newId(client.credentials().member()).toString();
            offer.queue = name;
            offer.java = Runtime.version().feature();
            offer.slots = 1;
            offer.places = 1;
            offer.attestation = Owner.attest(client.credentials(), offer.words());
        }

        void work() throws Exception {
            client.write(offer, 3_000).get();
            QueuedTaskEntry template = QueuedTaskEntry.template(offer.job);
            template.queue = offer.queue;
            Optional<Held<QueuedTaskEntry>> leased =
                    client.takeHeld(template, 200, WAIT_MILLIS).future().get();
            if (leased.isPresent()) {
                leased.get()
                        .commit(List.of(resultOf(leased.get().entry())), WAIT_MILLIS)
                        .get();
            }
        }

        private TaskResultEntry resultOf(QueuedTaskEntry task) throws IOException {
            boolean isSubstituted = results++ == 0;
            if (isSubstituted) {
                task.task[task.task.length - 1]++;
            }
            TaskResultEntry result = TaskResultEntry.of(task, ResultEntry.Kind.RETURNED);
            result.worker = offer.worker;
            result.value = serialize(isSubstituted ? 9 : 25);
            result.attestation = Owner.attest(client.credentials(), result.statement(task));
            return result;
        }
    }

    private static byte[] serialize(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.write(ResultHeader.blank());
        ObjectGraph.write(value, bytes, WriteHooks.PLAIN);
        return bytes.toByteArray();
    }

    @Test
    void results_thatTwoOwnersSignedForASubstitutedTask_doNotCount(@TempDir Path folder) throws Exception {
        var secured = new SecuredGrid("quorum", folder);
        try {
            Grid grid = secured.connect(secured.issue("jo", Role.USER));
            GridExecutor pool = grid.executor(
                    "quorum", JobOptions.builder().quorum(2).checkAll().build());
            GridFuture<Integer> square = pool.submit(new Square(5));
            List<Lender> lenders = List.of(new Lender(secured, "attic"), new Lender(secured, "cellar"));

            await().atMost(SecuredGrid.TIMEOUT).until(() -> {
                for (Lender lender : lenders) {
                    lender.work();
                }
                return square.isDone();
            });

            assertThat(square.get()).as("%s", square.history()).isEqualTo(25);
        } finally {
            secured.close();
        }
    }
}
