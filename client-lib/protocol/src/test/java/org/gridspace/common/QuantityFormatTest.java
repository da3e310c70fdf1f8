package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityFormatTest {
    @ParameterizedTest
    @CsvSource({
        "999, under 1 s",
        "48000, 48 s",
        "134000, 2 min 14 s",
        "660000, 11 min",
        "3600000, 1 h",
        "9000000, 2 h 30 min",
        "259200000, 3 days",
        "9000000000000, 285 years"
    })
    void time_isSaidInTwoUnitsAtMost(long millis, String said) {
        assertThat(QuantityFormat.time(millis)).isEqualTo(said);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 bytes",
        "999, 999 bytes",
        "1000, 1.0 KB",
        "1048000, 1.0 MB",
        "167772160, 160 MB",
        "3221225472, 3.0 GB"
    })
    void bytes_haveThreeDigitsAtMost(long bytes, String said) {
        assertThat(QuantityFormat.bytes(bytes)).isEqualTo(said);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 ms", "0.035, 35 µs", "2.44, 2.4 ms", "999.6, 1.0 s", "134000, 2 min 14 s"})
    void preciseTime_anyMagnitude_hasASuitableUnit(double millis, String said) {
        assertThat(QuantityFormat.preciseTime(millis)).isEqualTo(said);
    }

    @Test
    void names_manyNames_areCutOffWithTheirNumber() {
        assertThat(QuantityFormat.names(List.of("a", "a"))).isEqualTo("a");
        assertThat(QuantityFormat.names(List.of("a", "b", "c", "d"))).isEqualTo("a, b, c and d");
        assertThat(QuantityFormat.names(List.of("a", "b", "c", "d", "e"))).isEqualTo("a, b, c and 2 more");
    }

    @Test
    void count_onlyForOne_usesTheSingular() {
        assertThat(QuantityFormat.count(1_000, "task")).isEqualTo("1,000 tasks");
        assertThat(QuantityFormat.count(1, "entry", "entries")).isEqualTo("1 entry");
    }
}
