package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchWriteTest {
    record Page(byte[] data) {}

    @ParameterizedTest
    @CsvSource({"150, 1", "160, 16", "1000, 100"})
    void batch_ofEntriesOf100Kilobytes_isOneRequestOrHasSmallParts(int entries, int requests) {
        var batch = Collections.nCopies(entries, RemoteTypedSpace.pack(new Page(new byte[100_000])));

        assertThat(BatchWrite.partsOf(batch)).hasSize(requests);
    }
}
