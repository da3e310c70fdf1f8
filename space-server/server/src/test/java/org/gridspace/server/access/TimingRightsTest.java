package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.gridspace.job.ElementCountEntry;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimingRightsTest extends JobScenario {
    private static final long LEASE = TimingEntry.LEASE_MILLIS;

    private RawSession lender;

    @BeforeEach
    void openLender() throws Exception {
        lender = open(Role.LENDER);
    }

    /** Returns timings of a worker of the member that is named after its role. */
    private TimingEntry timings(UUID of, Role role) throws Exception {
        TimingEntry entry = TimingEntry.template(of);
        entry.worker = ServiceIds.newId(member(role.toString(), role).member()).toString();
        entry.writtenMillis = 1L;
        entry.data = new byte[1];
        return entry;
    }

    private static Reply writeAll(RawSession session, TimingEntry entry, int count) throws Exception {
        List<NewEntry> entries = Collections.nCopies(count, session.newEntry(entry, LEASE));
        return session.ask(n -> new Request.WriteBatch(n, 0, entries));
    }

    @Test
    void lender_writesOnlyForJobsThatItHasLeasedFrom() throws Exception {
        UUID committed = newJob();
        UUID givenBack = newJob();
        assertDenied(lender.write(timings(job, Role.LENDER), LEASE));
        submitAndLease(lender, task(job, 0));
        assertAccepted(lender.commit(submitAndLease(lender, task(committed, 0)), result(committed, 0)));
        long lease = submitAndLease(lender, task(givenBack, 0));
        assertAccepted(lender.ask(n -> new Request.Abort(n, lease)));

        for (UUID each : List.of(job, committed, givenBack)) {
            assertAccepted(lender.write(timings(each, Role.LENDER), LEASE));
        }
        assertDenied(lender.write(timings(newJob(), Role.LENDER), LEASE));
        assertDenied(lender.write(JobDetailsEntry.template(job), LEASE));
        var counts = new ElementCountEntry();
        counts.ofJob = job;
        assertDenied(lender.write(counts, LEASE));
    }

    @Test
    void timings_mustBeBoundedAndOfTheMembersOwnWorker() throws Exception {
        submitAndLease(lender, task(job, 0));
        assertDenied(lender.write(timings(job, Role.WORKER), LEASE));
        TimingEntry entry = timings(job, Role.LENDER);
        assertDenied(lender.write(entry, LEASE + 1));
        entry.data = new byte[TimingEntry.MAX_BYTES];
        assertAccepted(lender.write(entry, LEASE));
        entry.data = new byte[2 * TimingEntry.MAX_BYTES];
        assertDenied(lender.write(entry, LEASE));
        entry.data = new byte[1];
        entry.worker += " and more";
        assertDenied(lender.write(entry, LEASE));
    }

    @Test
    void lender_removesOnlyItsOwnTimings_andReadsNone() throws Exception {
        RawSession worker = open(Role.WORKER);
        submitAndLease(worker, task(job, 0));
        submitAndLease(lender, task(job, 1));
        long others = ((Reply.Written) worker.write(timings(job, Role.WORKER), LEASE)).entryId();
        long own = ((Reply.Written) lender.write(timings(job, Role.LENDER), LEASE)).entryId();

        assertDenied(lender.read(TimingEntry.template(job)));
        assertDenied(lender.takeAll(TimingEntry.template(job)));
        assertDenied(lender.cancel(others));
        assertDenied(worker.cancel(own));
        assertDenied(lender.renew(own));
        assertAccepted(lender.cancel(own));
        assertAccepted(ada.renew(others));
        assertAccepted(ada.takeAll(TimingEntry.template(job)));
    }

    @Test
    void lender_atItsLimit_canWriteAgainAfterRemovingAnEntry() throws Exception {
        submitAndLease(lender, task(job, 0));
        TimingEntry entry = timings(job, Role.LENDER);
        assertAccepted(writeAll(ada, entry, 10));
        long first = ((Reply.Written) lender.write(entry, LEASE)).entryId();
        assertAccepted(writeAll(lender, entry, TimingLimiter.MAX_PER_MEMBER - 1));
        assertRefused(lender.write(entry, LEASE), Refusal.LIMIT);

        assertAccepted(lender.cancel(first));

        await().atMost(Duration.ofMinutes(2)).until(() -> lender.write(entry, LEASE) instanceof Reply.Written);
        assertRefused(lender.write(entry, LEASE), Refusal.LIMIT);
    }

    @Test
    void fullSpace_refusesWorkers_andAnyMasterRemovesOnlyTheExcess() throws Exception {
        RawSession worker = open(Role.WORKER);
        submitAndLease(worker, task(job, 0));
        TimingEntry entry = timings(job, Role.WORKER);
        assertAccepted(writeAll(ada, entry, TimingLimiter.MAX_PER_SPACE));
        assertRefused(worker.write(entry, LEASE), Refusal.LIMIT);

        RawSession user = open(Role.USER);
        assertDenied(user.takeAll(TimingEntry.template(job)));
        int removed = 0;
        while (user.takeAll(new TimingEntry()) instanceof Reply.FoundBatch batch) {
            removed += batch.entries().size();
        }

        assertThat(removed).isEqualTo(TimingLimiter.MAX_PER_SPACE - TimingEntry.MAX_PER_SPACE);
        assertAccepted(worker.write(entry, LEASE));
    }
}
