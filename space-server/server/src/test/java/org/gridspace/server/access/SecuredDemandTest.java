package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.access.ResourceLimit;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.ThanksEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.demand.DemandMonitor;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests who can influence the demand of a secured space, and that a fleet of workers can meet it. */
class SecuredDemandTest extends JobScenario {
    private static JobSpecEntry claimedSpec(UUID job) {
        var spec = new JobSpecEntry();
        spec.job = job;
        spec.owner = "secret";
        spec.user = "claimed";
        return spec;
    }

    @Test
    void owner_ofAWant_isTheOneWhoSignedTheJob() throws Exception {
        var latest = new AtomicReference<>(SpaceDemand.NONE);
        keyed.server().watchDemand(new DemandMonitor.Subscriber(keyed.grid().admin(), Runnable::run, latest::set));
        JobSpecEntry signed = claimedSpec(job);
        signed.attestation = Owner.attest(member("ada", Role.USER), signed.statement());

        ada.put(signed);
        ada.put(claimedSpec(newJob()));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(latest.get().wants())
                        .extracting(want -> want.needs().owner())
                        .containsExactlyInAnyOrder("ada", Owner.UNPROVEN.key()));
    }

    @Test
    void lender_canNeitherWriteNorRemoveTheEntriesFromWhichDemandIsDerived() throws Exception {
        RawSession lender = open(Role.LENDER);
        for (var entry :
                List.of(claimedSpec(job), task(job, 0), StatusEntry.template(job), ThanksEntry.template("ada"))) {
            long id = ada.put(entry);

            assertDenied(lender.write(entry));
            assertDenied(lender.take(entry));
            assertDenied(lender.cancel(id));
        }
    }

    @Test
    void offers_ofAThousandWorkersWithOneCertificate_areAccepted() throws Exception {
        RawSession fleet = open(Role.WORKER);
        var offer = new WorkerOfferEntry();
        offer.job = job;
        List<NewEntry> offers = Collections.nCopies(5 * 1_000, fleet.newEntry(offer, 30_000));

        assertAccepted(fleet.ask(n -> new Request.WriteBatch(n, 0, offers)));
    }

    @Test
    void defaultLimits_allowAThousandWorkersWithOneCertificate_butNotToALender() throws Exception {
        Member worker = member("worker", Role.WORKER).member();
        Member lender = member("lender", Role.LENDER).member();
        ConnectionLimits limits = ConnectionLimits.standard();

        assertThat(limits.connectionsOf(worker)).isBetween(12 * 1_000, limits.connections() - 4_000);
        assertThat(ResourceLimit.CONNECTIONS.memberDefault(worker)).isEqualTo(7_500);
        assertThat(limits.connectionsOf(lender)).isEqualTo(1_024);
        assertThat(ResourceLimit.CONNECTIONS.memberDefault(lender)).isEqualTo(2_500);
    }
}
