package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalOptionsTest {
    @Test
    void standard_isAsAThreadPool() {
        LocalOptions standard = LocalOptions.standard();

        assertThat(standard.workers()).isEqualTo(Runtime.getRuntime().availableProcessors());
        assertThat(standard.memoryBytes()).isEqualTo(Runtime.getRuntime().maxMemory());
        assertThat(standard.time()).isNull();
        assertThat(standard.network()).isEmpty();
    }

    @Test
    void builder_amountsAsPeopleWriteThem_areKept() {
        LocalOptions options = LocalOptions.builder()
                .workers(3)
                .memory("1g")
                .time(Duration.ofHours(2))
                .network("api.example.org:443")
                .build();

        assertThat(options.workers()).isEqualTo(3);
        assertThat(options.memoryBytes()).isEqualTo(1L << 30);
        assertThat(options.time()).hasHours(2);
        assertThat(options.network()).containsExactly(new HostPort("api.example.org", 443));
    }

    @Test
    void toBuilder_always_keepsEveryOption() {
        Path folder = Path.of("folder");
        LocalOptions.Builder granted = LocalOptions.builder()
                .workers(77)
                .memory("1g")
                .time(Duration.ofHours(2))
                .network("api.example.org:443")
                .jvmOptions("--add-modules", "java.sql")
                .console()
                .read(folder)
                .write(folder.resolve("out"))
                .unconfined()
                .programs()
                .data(folder)
                .openTimeout(Duration.ofSeconds(1));

        for (LocalOptions options :
                List.of(granted.build(), LocalOptions.builder().policy(folder).build())) {
            LocalOptions copy = options.toBuilder(options.jvmOptions()).build();
            assertThat(copy).usingRecursiveComparison().isEqualTo(options);
        }
    }

    @Test
    void builder_whatCantBe_isRefusedWithTheRightForm() {
        var builder = LocalOptions.builder();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.memory("plenty"))
                .withMessageContaining("512m");
        assertThatIllegalArgumentException().isThrownBy(() -> builder.network("api.example.org"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalOptions.builder().workers(0).build())
                .withMessageContaining("1 or more");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> builder.memory("1g").policy(Path.of("p.policy")).build())
                .withMessageContaining("p.policy");
    }

    @Test
    void jvmOptions_calledTwice_keepsAllAndJoinsValues() {
        assertThat(LocalOptions.builder()
                        .jvmOptions("-Xss8m", "--add-modules", "java.se")
                        .jvmOptions("-Dgreeting=good morning")
                        .build()
                        .jvmOptions())
                .containsExactly("-Xss8m", "--add-modules=java.se", "-Dgreeting=good morning");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx8g", "-cp", "-Djava.security.manager=disallow", "-Duser.timezone=UTC", "@file", ""})
    void jvmOptions_thatCannotTakeEffect_areRefusedByName(String option) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalOptions.builder().jvmOptions(option).build())
                .withMessageContaining("'" + option + "'");
    }

    @Test
    void memory_withCommonSpellings_isAccepted() {
        assertThat(LocalOptions.builder().memory("512mb").build().memoryBytes()).isEqualTo(512L << 20);
        assertThat(LocalOptions.builder().memory("2 GB").build().memoryBytes()).isEqualTo(2L << 30);
    }

    @Test
    void memory_withForgottenUnit_isRefusedAsTooSmall() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LocalOptions.builder().memory("512").build())
                .withMessageContaining("16m or more, but was 512 bytes");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JobOptions.builder().memory("512"))
                .withMessageContaining("512 bytes, which is too small");
    }
}
