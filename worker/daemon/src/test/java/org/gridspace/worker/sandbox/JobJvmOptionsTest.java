package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.policy.PolicyFile;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobJvmOptionsTest {
    private static final String WARNING = "-D" + SandboxProcessSettings.MISSING_OPTIONS + "=";
    private static final String STRICT = "grant {};";
    private static final String USUAL =
            "grant { permission org.gridspace.policy.SandboxPermission \"everythingInside\"; };";

    private static JobJvmOptions under(String policy, int java, String... local) throws Exception {
        SandboxProfile profile = SandboxProfile.compile(PolicyFile.parse("test.policy", policy));
        return new JobJvmOptions(profile, java, List.of(local));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Xmx64g",
                "-Djava.security.manager=disallow",
                "-javaagent:a.jar",
                "-XX:-DisableAttachMechanism",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-modules=jdk.incubator.vector,jdk.internal.vm.ci",
                "--enable-preview -Xmx64g",
                "--enable-preview\n",
                "-Xss99999999999999999999k",
                "-Djava.locale.providers=CLDR -Da=b",
                "@options",
                "Main",
                ""
            })
    void granted_optionThatIsNotOnTheAllowList_becomesAWarning(String option) throws Exception {
        assertThat(under(USUAL, 25).granted(List.of(option)))
                .singleElement()
                .asString()
                .startsWith(WARNING)
                .doesNotContain("\n");
    }

    @Test
    void granted_allowedOptions_arePassedUnchanged() throws Exception {
        var options = List.of("--enable-preview", "--add-modules=jdk.incubator.vector", "-Xss2048k", "-esa");

        assertThat(under(STRICT, 25).granted(options)).isEqualTo(options);
    }

    @Test
    void granted_stackBeyondTheMemoryLimit_isReducedWithAWarning() throws Exception {
        assertThat(under(USUAL, 25).granted(List.of("-Xss4194304k")))
                .hasSize(2)
                .contains("-D" + SandboxProcessSettings.TASK_STACK + "=" + (512 << 20))
                .anyMatch(option -> option.startsWith(WARNING) && option.contains("512 MiB"));
    }

    @Test
    void granted_optionsThatAllProcessesHave_needNoProcessOfTheirOwn() throws Exception {
        assertThat(under(USUAL, 25, "-Xss8m", "--enable-preview", "-Djdk.serialFilter=!*")
                        .granted(List.of("-Xss65536k", "--enable-preview", "-Djdk.serialFilter")))
                .isEmpty();
    }
}
