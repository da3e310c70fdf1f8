package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the isolation that each sandbox level provides, on this JDK and on every newer installed JDK. */
class LevelsIT {
    private static final SandboxRule RULE =
            new SandboxRule("20s", "20s", "permission java.util.PropertyPermission \"*\", \"read\";");
    private static final JobJar JAR = JobJar.of(LevelTasks.class, Invoke.class);

    private static Object run(Sandbox sandbox, String task) throws Exception {
        try (SandboxProcess sandboxProcess = sandbox.borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            TaskReply reply = sandboxProcess.run(Invoke.task(LevelTasks.class, task));
            assertThat(reply).isInstanceOf(TaskReply.Returned.class);
            return JobJar.deserialized(((TaskReply.Returned) reply).value());
        }
    }

    private static Sandbox open(SandboxLevel level, SandboxImage image) throws Exception {
        return Sandbox.open(
                RULE.profile(),
                new SandboxConfig(Path.of("test.policy"), level, 1),
                SpareProcessTimeouts.STANDARD,
                image);
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void isolation_isThereWhereTheLevelSaysSo(SandboxLevel level) throws Exception {
        Assumptions.assumeTrue(!level.isolated() || SandboxRule.hasBubblewrap(), "bubblewrap is not installed");
        try (Sandbox sandbox = open(level, null)) {
            assertThat(sandbox.level()).isEqualTo(level);

            assertThat(run(sandbox, "seesTheMachine")).isEqualTo(level == SandboxLevel.PROCESS);
            assertThat(sandbox.missing().isEmpty()).isEqualTo(level == SandboxLevel.FULL);
        }
    }

    @Test
    void process_always_hasItsLimits() throws Exception {
        try (Sandbox sandbox = open(SandboxLevel.PROCESS, null)) {
            assertThat((String) run(sandbox, "limits"))
                    .containsPattern("Max data size +" + sandbox.processBytes())
                    .containsPattern("Max core file size +0 ");
        }
    }

    @Test
    void everyJdkThatIsHere_reachesTheBestLevel() throws Exception {
        Map<Integer, Path> jdks = Jdks.fromThisOn();
        assertThat(jdks).containsKey(Runtime.version().feature());
        for (Map.Entry<Integer, Path> jdk : jdks.entrySet()) {
            SandboxImage image = Jdks.image(jdk.getValue());
            assertThat(image.feature()).isEqualTo(jdk.getKey());
            try (Sandbox sandbox = open(null, image)) {
                assertThat(sandbox.level())
                        .isEqualTo(SandboxRule.hasBubblewrap() ? SandboxLevel.FULL : SandboxLevel.PROCESS);
                assertThat(run(sandbox, "feature")).isEqualTo(jdk.getKey());
            }
        }
    }
}
