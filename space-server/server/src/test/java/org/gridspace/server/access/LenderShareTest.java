package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.access.AccessRules;
import org.gridspace.access.ResourceLimit;
import org.junit.jupiter.api.Test;

/** Tests the size of a lender's default share, and fills a small one. {@link LenderShareIT} fills the default share. */
class LenderShareTest extends LenderShareScenario {
    @Test
    void defaultShare_ofALender_isAnEighthOfTheHeap() throws Exception {
        long share = Runtime.getRuntime().maxMemory() / 8;

        assertThat(defaultLimit(ResourceLimit.BYTES)).isEqualTo(share);
        assertThat(defaultLimit(ResourceLimit.ENTRIES)).isEqualTo(share / 256);
    }

    @Test
    void entriesOfALender_beyondItsShare_areRefusedWhileOthersStillWrite() throws Exception {
        keyed.admin()
                .queries()
                .access(AccessRules.DEFAULT.text() + "role lender bytes=8m *")
                .join();

        assertShareIs(8 << 20);
    }
}
