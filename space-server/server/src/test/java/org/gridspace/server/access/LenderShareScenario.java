package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.access.AccessRules;
import org.gridspace.access.ResourceLimit;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.keys.Role;
import org.gridspace.task.SharedEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;

/** Base class for tests of the share of a space that a lender's entries may fill. */
abstract class LenderShareScenario extends JobScenario {
    /** Outlasts any test. Entries that expired while the share is being filled would make room for more. */
    private static final long LEASE_MILLIS = 3_600_000;

    long defaultLimit(ResourceLimit limit) throws Exception {
        return AccessRules.DEFAULT.limitFor(limit, member("lender", Role.LENDER).member(), "any");
    }

    /** Checks that a lender can write this many bytes, that its task can then add none, and that others still can. */
    void assertShareIs(long share) throws Exception {
        RawSession lender = open(Role.LENDER);
        long lease = leaseTaskOfALongJob(lender);
        OutputEntry output = OutputEntry.template(job, 0);
        output.text = "x".repeat(1 << 20);
        long written = 0;

        while (written <= share && lender.write(output, LEASE_MILLIS) instanceof Reply.Written) {
            written += output.text.length();
        }

        assertThat(written).isBetween(share - (2 << 20), share);
        SharedEntry value = SharedEntry.template(job, "large");
        value.value = output.text + output.text;
        assertRefused(scope(lender, Role.LENDER, lease).write(value), Refusal.LIMIT);
        assertAccepted(open("ada", Role.USER).write(output));
    }

    private long leaseTaskOfALongJob(RawSession lender) throws Exception {
        JobSpecEntry spec = spec(job);
        spec.leaseMillis = LEASE_MILLIS; // limits the leases that a lender gets
        assertAccepted(ada.write(spec, LEASE_MILLIS));
        assertAccepted(ada.write(task(job, 0), LEASE_MILLIS));
        Reply found = lender.match(MatchKind.TAKE, 0, lender.template(task(job, 0)), LEASE_MILLIS);
        return ((Reply.Found) found).transaction();
    }
}
