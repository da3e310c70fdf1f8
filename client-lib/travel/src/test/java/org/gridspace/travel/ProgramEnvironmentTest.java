package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProgramEnvironmentTest {
    private static final String NAME = "a\ttab = and \\ more";
    private final TimeZone zone = TimeZone.getDefault();
    private final Locale locale = Locale.getDefault();

    @AfterEach
    void reset() {
        System.clearProperty(NAME);
        TimeZone.setDefault(zone);
        Locale.setDefault(locale);
    }

    @Test
    void read_whatTheProgramHasSet_isThere() {
        System.setProperty(NAME, "one\ntwo\\n");
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        Locale.setDefault(Locale.GERMANY);
        assertThat(ProgramEnvironment.read(
                        ProgramEnvironment.capture(false, ProgramEnvironment.properties(Set.of()), Set.of())))
                .containsEntry("-" + NAME, "one\ntwo\\n")
                .containsEntry("zone", "Asia/Tokyo")
                .containsEntry("locale", "de-DE")
                .doesNotContainKey("-java.home");
    }

    @Test
    void capture_withheldProperty_canBeRecognizedButIsNotNamed() {
        Map<String, String> read =
                ProgramEnvironment.read(ProgramEnvironment.capture(false, Map.of(), Set.of("db.password")));

        WithheldNames withheld = WithheldNames.parse(read.getOrDefault(ProgramEnvironment.WITHHELD, ""));
        assertThat(withheld.contains("db.password")).isTrue();
        assertThat(withheld.contains("db.user")).isFalse();
        assertThat(read.toString()).doesNotContain("db.password");
    }

    @Test
    void isCurrent_somethingWasSet_isFalse() {
        var before = new EnvironmentStamp(false);
        assertThat(before.isCurrent()).isTrue();
        System.setProperty(NAME, "x");
        assertThat(before.isCurrent()).isFalse();
    }
}
