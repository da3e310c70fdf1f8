package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings.SecurityMode;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    void securityManager_isThereWhereTheLevelSaysSo(SandboxLevel level) throws Exception {
        Assumptions.assumeTrue(!level.isolated() || SandboxRule.hasBubblewrap(), "bubblewrap is not installed");
        try (Sandbox sandbox = open(level, null)) {
            assertThat(sandbox.level()).isEqualTo(level);
            assertThat(run(sandbox, "guarded")).isEqualTo(level.guard(RULE.profile()) == SecurityMode.ALL);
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
    void everyJdkThatIsHere_hasTheLevelOfItsKind() throws Exception {
        Map<Integer, Path> jdks = Jdks.fromThisOn();
        assertThat(jdks).containsKey(Runtime.version().feature());
        for (Map.Entry<Integer, Path> jdk : jdks.entrySet()) {
            SandboxImage image = Jdks.image(jdk.getValue());
            assertThat(image.feature()).isEqualTo(jdk.getKey());
            boolean manager = jdk.getKey() < 24;
            SandboxLevel[] best = SandboxRule.hasBubblewrap()
                    ? new SandboxLevel[] {SandboxLevel.FULL, SandboxLevel.OS}
                    : new SandboxLevel[] {SandboxLevel.JVM, SandboxLevel.PROCESS};
            try (Sandbox sandbox = open(null, image)) {
                assertThat(sandbox.level()).isEqualTo(manager ? best[0] : best[1]);
                if (!manager) {
                    assertThat(sandbox.describe()).contains("no security manager", "needed for full", "openjdk-17");
                }
            }
            try (Sandbox sandbox = open(best[1], image)) {
                assertThat(run(sandbox, "feature")).isEqualTo(jdk.getKey());
                assertThat(run(sandbox, "guarded")).isEqualTo(false);
            }
            if (!manager) {
                assertThatThrownBy(() -> open(SandboxLevel.FULL, image))
                        .isInstanceOf(SandboxUnavailableException.class)
                        .hasMessageContaining("no security manager");
            }
        }
    }

    /** Uses an image of this JDK that claims to be Java 25, so that the test does not depend on the installed JDKs. */
    @Test
    void imageWithoutASecurityManager_hasTheLevelsThatNeedNone(@TempDir Path folder) throws Exception {
        SandboxImage image = Jdks.passingFor(25, SandboxImage.find(folder, true), folder.resolve("image"));
        SandboxLevel best = SandboxRule.hasBubblewrap() ? SandboxLevel.OS : SandboxLevel.PROCESS;
        try (Sandbox sandbox = open(null, image)) {
            assertThat(sandbox.level()).isEqualTo(best);
            assertThat(sandbox.describe()).contains("Java 25, which has no security manager", "needed for full");
            assertThat(run(sandbox, "guarded")).isEqualTo(false);
        }
        assertThatThrownBy(() -> open(SandboxLevel.JVM, image))
                .isInstanceOf(SandboxUnavailableException.class)
                .hasMessageContaining("no security manager");
    }
}
