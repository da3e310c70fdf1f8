package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitCallTest {
    record Page(Object content) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void results_farBeyondOneRequest_areRefusedBeforeAllArePacked(boolean areWrites) {
        var pages = new ArrayList<>(Collections.nCopies(20, new Page(new byte[1 << 20])));
        pages.add(new Page(new Object())); // packing this one would fail with another message
        List<?> results = areWrites ? pages.stream().map(Write::of).toList() : pages;

        assertThatIllegalArgumentException()
                .isThrownBy(() -> CommitCall.of(results, 1_000))
                .withMessageContainingAll("too much data", "21 entries");
    }
}
