package org.gridspace.worker.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.job.JobKey;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TaskAdmissionPolicyTest {
    @TempDir
    Path folder;

    private WorkerConfig config;
    private OwnerSecret secret;

    @BeforeEach
    void configure() throws Exception {
        config = WorkerConfig.of(GridNetwork.loopback(), folder.resolve("worker.policy"))
                .withSecret(folder.resolve("local"));
        secret = OwnerSecret.load(config.secret());
    }

    private static TaskAdmissionPolicy at(SandboxLevel level, WorkerConfig config) {
        return TaskAdmissionPolicy.at(level, true, List.of("something"), config);
    }

    private QueuedTaskEntry task(OwnerSecret of) {
        QueuedTaskEntry task = QueuedTaskEntry.template(new UUID(1, 2), 3);
        task.owner = secret.owner();
        task.demand(SandboxDemand.JVM);
        task.code = "ab";
        task.task = new byte[] {1};
        task.proof = JobKey.derive(task.job, null, of).proof(task);
        return task;
    }

    private Optional<String> refusal(TaskAdmissionPolicy admission, QueuedTaskEntry task) {
        return admission.refusal(task, JobKey.derive(task.job, null, secret).verifies(task));
    }

    @Test
    void template_atFullLevel_asksForAnybodysTasks() {
        QueuedTaskEntry template = at(SandboxLevel.FULL, config).template().orElseThrow();

        assertThat(template.owner).isNull();
    }

    @ParameterizedTest
    @EnumSource(
            value = SandboxLevel.class,
            names = {"OS", "PROCESS"})
    void template_belowFull_asksOnlyForOwnTasks(SandboxLevel level) {
        QueuedTaskEntry template = at(level, config).template().orElseThrow();

        assertThat(template.owner).isEqualTo(secret.owner());
    }

    @ParameterizedTest
    @EnumSource(
            value = SandboxLevel.class,
            names = {"OS", "PROCESS"})
    void template_belowFullWithAnExplicitWord_asksForAnybodysTasks(SandboxLevel level) {
        QueuedTaskEntry template =
                at(level, config.withSandbox(level)).template().orElseThrow();

        assertThat(template.owner).isNull();
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void template_underAPolicyThatNobodyHoldsStrangersTo_asksOnlyForOwnTasks(SandboxLevel level) {
        QueuedTaskEntry template = TaskAdmissionPolicy.at(level, false, List.of("something"), config.withSandbox(level))
                .template()
                .orElseThrow();

        assertThat(template.owner).isEqualTo(secret.owner());
    }

    /** Each row has a worker's sandbox level and the task demands that this level satisfies. */
    @ParameterizedTest
    @CsvSource({
        "FULL,    process jvm os full",
        "OS,      process jvm os",
        "PROCESS, process",
    })
    void template_always_matchesTasksWhoseDemandIsMetAndRefusalAgrees(SandboxLevel level, String demands) {
        TaskAdmissionPolicy admission = at(level, config.withSandbox(level));
        QueuedTaskEntry template = admission.template().orElseThrow();
        for (SandboxDemand demand : SandboxDemand.values()) {
            QueuedTaskEntry task = task(secret);
            task.demand(demand);
            boolean met = List.of(demands.split(" ")).contains(demand.toString());
            assertThat(matches(template, task)).as(level + " " + demand).isEqualTo(met);
            assertThat(refusal(admission, task).isEmpty())
                    .as(level + " " + demand)
                    .isEqualTo(met);
        }
    }

    /** Matches as a space does: a null field in the template is a wildcard. */
    private static boolean matches(QueuedTaskEntry template, QueuedTaskEntry task) {
        return equalOrAny(template.runsAtOs, task.runsAtOs)
                && equalOrAny(template.runsAtJvm, task.runsAtJvm)
                && equalOrAny(template.runsAtProcess, task.runsAtProcess)
                && equalOrAny(template.sandbox, task.sandbox);
    }

    private static boolean equalOrAny(@Nullable Object wanted, @Nullable Object there) {
        return wanted == null || wanted.equals(there);
    }

    @Test
    void refusal_ofADemandThatNobodyKnows_namesIt() {
        QueuedTaskEntry task = task(secret);
        task.sandbox = "vault";

        assertThat(refusal(at(SandboxLevel.FULL, config), task).orElseThrow()).contains("vault");
    }

    @Test
    void template_belowFullWithoutSecret_asksForNothing() throws Exception {
        Files.setPosixFilePermissions(config.secret(), PosixFilePermissions.fromString("rw-rw-rw-"));

        assertThat(at(SandboxLevel.OS, config).template()).isEmpty();
    }

    @Test
    void unreadable_always_namesFileReasonAndRemedy() throws Exception {
        Files.setPosixFilePermissions(config.secret(), PosixFilePermissions.fromString("rw-rw-rw-"));
        IOException e = catchThrowableOfType(IOException.class, () -> OwnerSecret.load(config.secret()));

        assertThat(TaskAdmissionPolicy.unreadable(config.secret(), e))
                .contains(
                        config.secret() + ", cannot be read: the file is readable by users other than its owner",
                        "chmod 600");
        assertThat(TaskAdmissionPolicy.unreadable(config.secret(), new AccessDeniedException("local")))
                .contains("AccessDenied", "chmod 600");
    }

    @Test
    void refusal_ofOwnTask_isNone() {
        assertThat(refusal(at(SandboxLevel.OS, config), task(secret))).isEmpty();
    }

    @Test
    void refusal_ofTaskThatOnlyClaimsToBeOwn_saysSo() throws Exception {
        OwnerSecret stranger = OwnerSecret.load(folder.resolve("stranger"));

        assertThat(refusal(at(SandboxLevel.OS, config), task(stranger)).orElseThrow())
                .contains("cannot verify");
    }

    @Test
    void refusal_ofStrangersTaskWhereStrangersAreTaken_isNone() throws Exception {
        OwnerSecret stranger = OwnerSecret.load(folder.resolve("stranger"));

        assertThat(refusal(at(SandboxLevel.FULL, config), task(stranger))).isEmpty();
    }

    @Test
    void refusal_ofIncompleteTask_saysSo() {
        QueuedTaskEntry incomplete = task(secret);
        incomplete.code = null;

        assertThat(refusal(at(SandboxLevel.FULL, config), incomplete).orElseThrow())
                .contains("incomplete");
    }
}
