package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gridspace.travel.ProgramEnvironment;
import org.junit.jupiter.api.Test;

class ProgramJvmTest {
    @Test
    void options_thatOnlyTuneTheJvm_areNotSent() {
        assertThat(ProgramJvm.options(List.of(
                        "-Xmx2g", "-XX:+UseG1GC", "-Xss512k", "-ea", "-javaagent:/opt/a.jar", "-Ddb.password=secret")))
                .isEmpty();
    }

    @Test
    void options_severalStackSizes_sendsTheLast() {
        assertThat(ProgramJvm.options(List.of("-Xss64m", "--enable-preview", "-XX:ThreadStackSize=4096")))
                .containsExactly("--enable-preview", "-Xss4096k");
    }

    @Test
    void options_thatWorkersCannotApply_areNamedWithoutTheirValues() {
        assertThat(ProgramJvm.options(List.of("-Djava.security.properties=/etc/private", "-Dline.separator=secret")))
                .containsExactly("-Djava.security.properties", "-Dline.separator");
    }

    @Test
    void assertions_flagsOfAllForms_keepsTheLastForEachScope() {
        assertThat(ProgramJvm.assertions(List.of(
                        "-da",
                        "-enableassertions",
                        "-ea:a.b...",
                        "-da:a.b...",
                        "-ea:...",
                        "-disableassertions:a.C",
                        "-esa")))
                .isEqualTo(Map.of("*", "true", "a.b...", "false", "...", "true", "a.C", "false"));
    }

    @Test
    void files_loaderThatATestRunnerHasConfigured_hasItsAssertions() {
        var loader = new ClassLoader() {};
        loader.clearAssertionStatus();
        loader.setDefaultAssertionStatus(true);
        loader.setPackageAssertionStatus("a.b", false);
        loader.setClassAssertionStatus("a.b.C", true);

        assertThat(ProgramEnvironment.read(ProgramJvm.files(loader).get(ProgramEnvironment.ASSERTIONS_FILE)))
                .isEqualTo(Map.of("*", "true", "a.b...", "false", "a.b.C", "true"));
    }
}
