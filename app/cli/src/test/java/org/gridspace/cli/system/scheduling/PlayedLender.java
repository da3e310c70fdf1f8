package org.gridspace.cli.system.scheduling;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToIntFunction;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.client.Held;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.travel.ResultHeader;

/** A lender of a secured grid that runs no task, but signs the results that a test chooses. */
final class PlayedLender {
    private static final long WAIT_MILLIS = SecuredGrid.TIMEOUT.toMillis();

    private final SpaceClient client;
    private final WorkerOfferEntry offer = new WorkerOfferEntry();

    PlayedLender(SecuredGrid secured, String name) throws Exception {
        client =
                ((RemoteSpace) secured.connect(secured.issue(name, Role.LENDER)).space()).client();
        offer.worker = ServiceIds.newId(client.credentials().member()).toString();
        offer.queue = name;
        offer.java = Runtime.version().feature();
        offer.slots = 1;
        offer.places = 1;
    }

    /** Makes an offer to the grid's only job, and answers a task if the master assigns one. */
    void work(ToIntFunction<QueuedTaskEntry> answer) throws Exception {
        UUID job = client.read(new JobSpecEntry(), WAIT_MILLIS).future().get().orElseThrow().job;
        offer.job = job;
        offer.attestation = Owner.attest(client.credentials(), offer.words());
        client.write(offer, 3_000).get();
        QueuedTaskEntry template = QueuedTaskEntry.template(job);
        template.queue = offer.queue;
        Optional<Held<QueuedTaskEntry>> leased =
                client.takeHeld(template, 200, WAIT_MILLIS).future().get();
        if (leased.isPresent()) {
            QueuedTaskEntry task = leased.get().entry();
            TaskResultEntry result = TaskResultEntry.of(task, ResultEntry.Kind.RETURNED);
            result.worker = offer.worker;
            result.value = serialize(answer.applyAsInt(task));
            result.attestation = Owner.attest(client.credentials(), result.statement(task));
            leased.get().commit(List.of(result), WAIT_MILLIS).get();
        }
    }

    private static byte[] serialize(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.write(ResultHeader.blank());
        ObjectGraph.write(value, bytes, WriteHooks.PLAIN);
        return bytes.toByteArray();
    }
}
