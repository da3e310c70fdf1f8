package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.RawSession.LONG;

import java.util.List;
import java.util.UUID;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChunkHolderRightsTest extends JobScenario {
    private static final long LEASE = ChunkHolderEntry.LEASE_MILLIS;
    private static final int SAMPLE = ChunkHolderEntry.MAX_SAMPLE;
    private static final String CONTENT = "c".repeat(64);

    private RawSession lender;

    @BeforeEach
    void openLender() throws Exception {
        lender = open(Role.LENDER);
    }

    private static ChunkHolderEntry holder(UUID of, String member) {
        ChunkHolderEntry entry = ChunkHolderEntry.template(of, CONTENT);
        entry.member = member;
        entry.position = 1;
        entry.address = new byte[16];
        entry.port = 4231;
        entry.ticket = UUID.randomUUID();
        return entry;
    }

    private static Reply list(RawSession session, ChunkHolderEntry template, int maxEntries, int pageSize)
            throws Exception {
        List<EncodedTemplate> templates = List.of(session.template(template));
        return session.ask(n -> new Request.OpenContents(n, 0, templates, LONG, maxEntries, pageSize));
    }

    @Test
    void write_needsALeaseTheMembersOwnNameAndBounds() throws Exception {
        assertDenied(lender.write(holder(job, "lender"), LEASE));
        submitAndLease(lender, task(job, 0));
        assertAccepted(lender.write(holder(job, "lender"), LEASE));

        assertDenied(lender.write(holder(newJob(), "lender"), LEASE));
        assertDenied(lender.write(holder(job, "worker"), LEASE));
        assertDenied(lender.write(holder(job, null), LEASE));
        assertDenied(lender.write(holder(job, "lender"), LEASE + 1));
        ChunkHolderEntry large = holder(job, "lender");
        large.address = new byte[256];
        assertDenied(lender.write(large, LEASE));
    }

    @Test
    void write_longestMemberName_fits() throws Exception {
        String name = "n".repeat(63);
        RawSession member = open(name, Role.LENDER);
        submitAndLease(member, task(job, 0));
        assertAccepted(member.write(holder(job, name), LEASE));
    }

    @Test
    void write_thousandWorkersOfOneMemberAndTheirRenewals_fit() throws Exception {
        RawSession worker = open(Role.WORKER);
        submitAndLease(worker, task(job, 0));
        for (int i = 0; i < 2 * 1_000; i++) {
            assertAccepted(worker.write(holder(job, "worker"), LEASE));
        }
    }

    @Test
    void lender_cannotFillASample_orRemoveOtherHolders() throws Exception {
        RawSession worker = open(Role.WORKER);
        submitAndLease(worker, task(job, 0));
        submitAndLease(lender, task(job, 1));
        long own = 0;
        for (int i = 0; i < ChunkHolderRules.MAX_PER_CONTENT; i++) {
            own = ((Reply.Written) lender.write(holder(job, "lender"), LEASE)).entryId();
        }
        assertRefused(lender.write(holder(job, "lender"), LEASE), Refusal.LIMIT);
        long others = ((Reply.Written) worker.write(holder(job, "worker"), LEASE)).entryId();

        var page = (Reply.ContentsPage) list(lender, ChunkHolderEntry.template(job, CONTENT), SAMPLE, SAMPLE);
        assertThat(page.entries()).anyMatch(entry -> entry.entryId() == others);
        assertDenied(lender.cancel(others));
        assertDenied(lender.takeAll(ChunkHolderEntry.template(job, CONTENT)));
        assertDenied(worker.cancel(own));
        assertDenied(lender.renew(own));
        assertAccepted(lender.cancel(own));
    }

    @Test
    void lender_readsOnlyASampleOfKnownData_whileItHoldsATask() throws Exception {
        ChunkHolderEntry template = ChunkHolderEntry.template(job, CONTENT);
        assertDenied(list(lender, template, SAMPLE, SAMPLE));
        long lease = submitAndLease(lender, task(job, 0));
        assertAccepted(list(lender, template, SAMPLE, SAMPLE));

        assertDenied(list(lender, template, SAMPLE + 1, SAMPLE + 1));
        assertDenied(list(lender, template, SAMPLE, 1));
        assertDenied(list(lender, ChunkHolderEntry.template(job, null), SAMPLE, SAMPLE));
        assertDenied(list(lender, ChunkHolderEntry.template(null, CONTENT), SAMPLE, SAMPLE));
        assertDenied(list(lender, ChunkHolderEntry.template(newJob(), CONTENT), SAMPLE, SAMPLE));
        try (RawSession task = scope(lender, Role.LENDER, lease)) {
            assertThat(list(task, template, SAMPLE, SAMPLE)).isInstanceOf(Reply.Refused.class);
        }
        assertAccepted(lender.commit(lease, result(job, 0)));
        assertDenied(list(lender, template, SAMPLE, SAMPLE));
    }
}
