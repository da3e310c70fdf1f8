package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.grid.dispatch.ResidentProcess.Tenant;
import org.gridspace.grid.resident.ResidentState;
import org.gridspace.job.Owner;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.travel.ResidentStep.Kind;
import org.junit.jupiter.api.Test;

class ResidentProcessTest {
    private static Tenant oftenEvicted() {
        var tenant = new Tenant(new ResidentState<>("resident", new ResidentCall(Kind.SAVE, 0), () -> 0, () -> 0));
        tenant.pauseTicks = 100;
        return tenant;
    }

    @Test
    void pauseFor_twoResidentsOfOneLostProcess_pausesOnce() {
        var owner = new OwnerReputation(Owner.UNPROVEN, _ -> null);
        var process = new ResidentProcess(new CandidateWorker(0, "worker", owner, new WorkerOfferEntry()), 0);
        process.pauseFor(oftenEvicted());
        assertThat(process.pausedTicks).isPositive();
        process.pausedTicks = 0;

        process.pauseFor(oftenEvicted());

        assertThat(process.pausedTicks).isZero();
    }
}
