package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.admin.finding.Finding;
import org.gridspace.wire.ClaimRequest;
import org.junit.jupiter.api.Test;

/** Tests the problems of queues across a start from a snapshot, which knows neither the ages of entries nor former consumers. */
class RestartedHostTest {
    private final DrivenSpace space = new DrivenSpace();

    /** Creates a class whose consumer finishes one entry, and never asks again. */
    private void abandon(String className) {
        int type = space.define(className);
        space.write(type, 5, _ -> DrivenSpace.pack("ada", "new", "plain"));
        space.claim(type, DrivenSpace.pack(null, null, null), 1, ClaimRequest.Claim.NO_GROUPS)
                .forEach(space::commit);
    }

    @Test
    void problem_fromBeforeTheRestart_staysWhileOthersWaitTheirMinute() throws Exception {
        abandon("shop.Order");
        space.pass(70_000);
        abandon("shop.Mail");
        assertThat(space.poll().classesWithProblems()).containsExactly("shop.Order");

        space.pass(1_000);
        space.restart();
        for (int second = 1; second < 60; second++) {
            space.pass(1_000);
            assertThat(space.poll().problems())
                    .singleElement()
                    .extracting(Finding::title)
                    .asString()
                    .contains("4 Order entries", "no consumer for at least");
        }
        space.pass(1_000);
        assertThat(space.poll().classesWithProblems()).containsOnly("shop.Order", "shop.Mail");
    }
}
