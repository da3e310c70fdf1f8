package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the limits hold for every kind of memory and temporary file if tasks may do everything inside. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemoryKindsIT {
    private final JobJar jar = JobJar.of(MemoryTasks.class, Invoke.class);
    private final SandboxRule rule = new SandboxRule("40s", "40s", """
        permission org.gridspace.policy.SandboxPermission "everythingInside";
        permission org.gridspace.policy.ResourcePermission "files", "200";
        """);

    @AfterAll
    void close() {
        rule.close();
    }

    private TaskReply run(SandboxLevel level, String task) throws Exception {
        try (SandboxProcess process = rule.at(level).borrow()) {
            process.load(jar.sha256(), jar.bytes());
            return process.run(Invoke.task(MemoryTasks.class, task));
        }
    }

    private Object valueOf(String task) throws Exception {
        TaskReply reply = run(SandboxLevel.FULL, task);
        assertThat(reply).isInstanceOf(TaskReply.Returned.class);
        return JobJar.deserialized(((TaskReply.Returned) reply).value());
    }

    @ParameterizedTest
    @CsvSource({
        "FULL, privateMemory, native-memory, MiB of memory",
        "FULL, socketBuffers, native-memory, sockets",
        "FULL, pipesAndSelectors, native-memory, pipes",
        "FULL, emptyFolders, files, allows 200",
        "PROCESS, privateMemory, native-memory, MiB of memory",
        "PROCESS, sharedMemory, native-memory, shared memory",
        "PROCESS, socketBuffers, native-memory, sockets",
        "PROCESS, emptyFolders, files, allows 200",
        "PROCESS, largeFiles, scratch, temporary files",
    })
    void run_taskThatHoldsTooMuch_isKilledAtTheLimit(SandboxLevel level, String task, String limit, String cause)
            throws Exception {

        rule.at(level);

        var death = catchThrowableOfType(SandboxProcessDiedException.class, () -> run(level, task));

        assertThat(death).hasMessageContaining(cause);
        assertThat(death.limit()).contains(limit);
        assertThat(death.isMeasured()).isTrue();
    }

    @Test
    void devZero_withIsolation_canBeReadButNotMapped() throws Exception {

        assertThat(valueOf("zeros")).isEqualTo("[0, 0, 0]");
        assertThat(run(SandboxLevel.FULL, "sharedMemory"))
                .isInstanceOfSatisfying(
                        TaskReply.Threw.class,
                        threw -> assertThat(threw.toString()).contains("cannot map"));
    }

    @Test
    void run_taskWithAnInternalServer_isLeftAlone() throws Exception {
        try (SandboxProcess process = rule.at(SandboxLevel.FULL).borrow()) {
            process.load(jar.sha256(), jar.bytes());
            assertThat(process.run(Invoke.task(MemoryTasks.class, "ordinaryServer")))
                    .isInstanceOf(TaskReply.Returned.class);
            await().during(Duration.ofSeconds(1)).until(process::isAlive);
        }
    }

    @Test
    void containsUntrusted_everythingInsideWithoutIsolation_isFalse() throws Exception {
        assertThat(rule.at(SandboxLevel.PROCESS).containsUntrusted()).isFalse();
        assertThat(rule.at(SandboxLevel.FULL).containsUntrusted()).isTrue();
    }
}
