package org.gridspace.server.access;

import org.gridspace.access.ResourceLimit;
import org.junit.jupiter.api.Test;

/** Fills a lender's default share of a space. That is an eighth of the heap, which takes minutes on a large machine. */
class LenderShareIT extends LenderShareScenario {
    @Test
    void entriesOfALender_beyondTheDefaultShare_areRefusedWhileOthersStillWrite() throws Exception {
        assertShareIs(defaultLimit(ResourceLimit.BYTES));
    }
}
