package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.gridspace.policy.SandboxProfile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that, under the shipped policy, a task can do inside its sandbox what it could do on a thread pool. */
class InsideIT {
    private static final JobJar JAR = JobJar.of(InsideTasks.class, Invoke.class);
    private static final List<String> EVERYWHERE = List.of(
            "unsafe",
            "reflection",
            "generatedClasses",
            "classLoader",
            "properties",
            "temporaryFiles",
            "ownName",
            "threads",
            "deepThread",
            "font",
            "modules",
            "nativeLibrary",
            "ownServer",
            "httpServer",
            "outside");

    private static final Map<SandboxLevel, Sandbox> SANDBOXES = new EnumMap<>(SandboxLevel.class);

    static List<Arguments> tasks() {
        List<Arguments> tasks = new ArrayList<>();
        for (SandboxLevel level : List.of(SandboxLevel.FULL, SandboxLevel.PROCESS)) {
            EVERYWHERE.stream()
                    .filter(task -> level.isolated() || !task.equals("outside"))
                    .forEach(task -> tasks.add(Arguments.of(level, task)));
        }

        return tasks;
    }

    private static Sandbox at(SandboxLevel level) throws Exception {
        Assumptions.assumeTrue(!level.isolated() || SandboxRule.hasBubblewrap(), "bubblewrap is not installed");
        Sandbox sandbox = SANDBOXES.get(level);
        if (sandbox == null) {
            sandbox = Sandbox.open(SandboxProfile.standard(), level, 1);
            SANDBOXES.put(level, sandbox);
        }
        return sandbox;
    }

    @AfterAll
    static void close() {
        SANDBOXES.values().forEach(Sandbox::close);
    }

    @Test
    void firstJob_getsTheProbeProcess_whichLooksLikeAnyOther() throws Exception {
        Assumptions.assumeTrue(SandboxRule.hasBubblewrap(), "bubblewrap is not installed");
        try (Sandbox sandbox = Sandbox.open(SandboxProfile.standard(), SandboxLevel.FULL, 2)) {
            assertThat(Marked.javas(sandbox.cleanupProcess().mark())).hasSize(1);
            assertThat(Marked.javas(sandbox.cleanupProcess().mark(1)))
                    .as("the first process that was started")
                    .hasSize(1);
            try (SandboxProcess probed = sandbox.borrow();
                    SandboxProcess other = sandbox.borrow()) {
                assertThat(propertyNames(probed)).isEqualTo(propertyNames(other));
            }
        }
    }

    private static Object propertyNames(SandboxProcess process) throws Exception {
        process.load(JAR.sha256(), JAR.bytes());
        TaskReply reply = process.run(Invoke.task(InsideTasks.class, "propertyNames"));
        return JobJar.deserialized(((TaskReply.Returned) reply).value());
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void task_thatStaysInside_works(SandboxLevel level, String task) throws Exception {
        try (SandboxProcess sandboxProcess = at(level).borrow()) {
            sandboxProcess.load(JAR.sha256(), JAR.bytes());
            TaskReply reply = sandboxProcess.run(Invoke.task(InsideTasks.class, task));
            assertThat(reply).isInstanceOf(TaskReply.Returned.class);
            assertThat(JobJar.deserialized(((TaskReply.Returned) reply).value()))
                    .isEqualTo(true);
        }
    }
}
