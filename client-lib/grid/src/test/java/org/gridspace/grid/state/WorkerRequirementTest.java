package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.TaskQueues;
import org.junit.jupiter.api.Test;

class WorkerRequirementTest {
    private static final Map<String, String> WORKER = Map.of(
            "sandbox",
            "full",
            "accepts",
            "all",
            "owner",
            "ann",
            OfferedJava.ATTRIBUTE,
            "17 full all, 25 os own",
            TaskQueues.ATTRIBUTE,
            TaskQueues.VERSION);

    private static final MemberInfo WITHOUT_JAVA = worker(Map.of());

    private static boolean isMet(int java, SandboxDemand sandbox, String owner) {
        return new WorkerRequirement(java, null, sandbox, owner, null).isMetNowBy(WORKER);
    }

    @Test
    void isMetNowBy_taskForANewerJava_followsThatJavaAndNotTheDefaultOne() {
        assertThat(isMet(17, SandboxDemand.FULL, "bob")).isTrue();
        assertThat(isMet(21, SandboxDemand.OS, "ann")).isTrue();
        assertThat(isMet(21, SandboxDemand.FULL, "ann")).isFalse();
        assertThat(isMet(21, SandboxDemand.OS, "bob")).isFalse();
        assertThat(isMet(26, SandboxDemand.PROCESS, "ann")).isFalse();
    }

    private static MemberInfo worker(Map<String, String> attributes) {
        return new MemberInfo(MemberInfo.WORKER, "worker", UUID.randomUUID(), "host:1", attributes);
    }

    private static MemberInfo with(String java) {
        return worker(Map.of("java", java, "owner", "ann", TaskQueues.ATTRIBUTE, TaskQueues.VERSION));
    }

    private static Optional<String> complaint(int java, SandboxDemand sandbox, String owner, MemberInfo... workers) {
        return new WorkerRequirement(java, null, sandbox, owner, null).warningIfUnmet("x", List.of(workers));
    }

    @Test
    void complaint_someWorkerTakesThem_isNone() {
        MemberInfo mixed = with("17 full all, 25 os own");
        assertThat(complaint(21, SandboxDemand.OS, "ann", WITHOUT_JAVA, mixed)).isEmpty();
        assertThat(complaint(21, SandboxDemand.FULL, "bob", with("21 full all"), mixed))
                .isEmpty();
    }

    @Test
    void complaint_noWorkerHasIt_saysWhatTheyHave() {
        assertThat(complaint(25, SandboxDemand.PROCESS, "ann", WITHOUT_JAVA, with("17 full all, 21 full all")))
                .contains(
                        "tasks of job x are compiled for Java 25, but the grid's workers have Java [17, 21]; the tasks wait for a"
                                + " worker on a machine with JDK 25 or later");
    }

    @Test
    void complaint_strangersTasksWhereOnlyTheUsersOwnRun_saysHowToStartAWorker() {
        assertThat(complaint(25, SandboxDemand.PROCESS, "bob", with("17 full all, 25 os own"), WITHOUT_JAVA))
                .contains(
                        "tasks of job x are compiled for Java 25, which the grid's workers run at the sandbox level os,"
                                + " but only for the user who started them;"
                                + " the tasks wait for a worker of this program's owner, or for one that runs this Java version at the level full");
    }

    @Test
    void complaint_weakerSandboxThanDemanded_namesBoth() {
        assertThat(complaint(25, SandboxDemand.FULL, "ann", with("17 full all, 25 os own"))
                        .orElseThrow())
                .contains("the sandbox level os, but the job requires full");
    }

    @Test
    void complaint_noWorkerAtAll_saysSo() {
        assertThat(complaint(25, SandboxDemand.PROCESS, "ann").orElseThrow()).contains("the grid has no worker");
    }

    @Test
    void complaint_everySuitableWorkerIsPaused_saysSo() {
        Map<String, String> paused = new HashMap<>(WORKER);
        paused.put(JobNeeds.RESTING_CAUSE, JobNeeds.BY_OWNER);

        assertThat(complaint(17, SandboxDemand.OS, "ann", worker(paused), WITHOUT_JAVA)
                        .orElseThrow())
                .contains("paused");
        assertThat(complaint(17, SandboxDemand.OS, "ann", worker(paused), worker(WORKER)))
                .isEmpty();
    }
}
