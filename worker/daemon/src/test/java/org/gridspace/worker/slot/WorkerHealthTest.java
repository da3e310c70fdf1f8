package org.gridspace.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.worker.input.WorkerFault;
import org.gridspace.worker.lease.TaskQueue;
import org.junit.jupiter.api.Test;

class WorkerHealthTest {
    @Test
    void record_repeatedFaultOfAJob_isAnnouncedOnceWithoutTheJobsName() {
        var announcements = new AtomicInteger();
        var health = new WorkerHealth(new TaskQueue(1, 1, 0), announcements::incrementAndGet);
        UUID job = UUID.randomUUID();

        for (int task = 0; task < 3; task++) {
            health.record(job, "secret", QueuedTaskEntry.template(job, task), new WorkerFault("no\nroom", null));
        }
        health.review();

        assertThat(health.declinedJobs()).isEqualTo(job + " no?room");
        assertThat(announcements).hasValue(1);
    }
}
