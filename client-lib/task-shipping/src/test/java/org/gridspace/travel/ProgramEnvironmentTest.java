package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void properties_thatTheJvmDefines_areNotTheProgramsOwn() {
        assertThat(ProgramEnvironment.properties(Set.of()).keySet())
                .noneMatch(name -> name.matches("(java|jdk|sun|os|user|file|native|std...?)\\..*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"user.discount", "user.names", "os.flavor", "jdk.xml.maxOccurLimit", "basedirectory"})
    void properties_namedLikeThoseOfTheJvm_areTheProgramsOwn(String name) {
        System.setProperty(name, "7");
        try {
            assertThat(ProgramEnvironment.properties(Set.of())).containsEntry(name, "7");
        } finally {
            System.clearProperty(name);
        }
    }

    @Test
    void isCurrent_zoneWithTheSameNameButOtherRules_isFalse() {
        TimeZone.setDefault(new SimpleTimeZone(0, "Factory"));
        var before = new EnvironmentStamp(false);
        TimeZone.setDefault(new SimpleTimeZone(3_600_000, "Factory"));

        assertThat(before.isCurrent()).isFalse();
    }

    @Test
    void isCurrent_somethingWasSet_isFalse() {
        var before = new EnvironmentStamp(false);
        assertThat(before.isCurrent()).isTrue();
        System.setProperty(NAME, "x");
        assertThat(before.isCurrent()).isFalse();
    }
}
