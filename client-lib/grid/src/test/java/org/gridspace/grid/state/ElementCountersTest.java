package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.grid.state.ElementCounters.Counts;
import org.junit.jupiter.api.Test;

class ElementCountersTest {
    @Test
    void closed_whileAMappingIsOpen_countsItsUnfinishedElementsAsCancelled() {
        var counters = new ElementCounters();
        counters.new OfMapping().update(new Counts(10, false, 6, 2, 0, 0, 1));

        assertThat(counters.counts().closed()).isEqualTo(new Counts(10, true, 6, 2, 2, 0, 0));
    }
}
