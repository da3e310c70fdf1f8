package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gridspace.disk.Os;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scripts of the schedulers with stand-ins for their commands, which record their arguments. */
class AllocatorIT {
    @TempDir
    private Path folder;

    private Shell shell;

    @AfterEach
    void stop() throws Exception {
        shell.end(60_000);
        shell.handle().onExit().get();
    }

    private void standIn(String name, String script) throws IOException {
        String text = "#!/bin/sh\necho \"" + name + " $*\" >> " + folder.resolve("calls") + "\n" + script;
        Os.setMode(Files.writeString(folder.resolve(name), text), "rwx------");
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }

    private void allocate(Allocator allocator, Map<String, String> variables, String... lost) throws IOException {
        shell = new Shell(
                List.of("env", "PATH=" + folder + ":" + System.getenv("PATH"), "sh"), variables, line -> false);
        shell.run(allocator.script("first", List.of(lost)));
        shell.answer();
    }

    @Test
    void slurm_insideAJob_passesOnOnlyTheUsersDefaults() throws IOException {
        standIn("srun", "exec sh");
        standIn("scancel", "");
        allocate(
                new Allocator.Slurm(List.of()),
                Map.of(
                        "SLURM_JOB_ID", "7",
                        "SLURM_MEM_PER_NODE", "100",
                        "SRUN_CPUS_PER_TASK", "9",
                        "CUDA_VISIBLE_DEVICES", "0",
                        "SCANCEL_INTERACTIVE", "1",
                        "SLURM_ACCOUNT", "lab",
                        "SLURM_CONF", "/conf"));

        shell.run("say $(env | grep -E '^(SLURM|SRUN|CUDA_VISIBLE|SCANCEL)' | sort)");

        assertThat(shell.answer()).isEqualTo("SLURM_ACCOUNT=lab SLURM_CONF=/conf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-M far", "-Mfar", "--clusters=far,near", "--clusters far"})
    void slurm_whoseSrunIsKilled_cancelsItsAllocationAndLostOnesOnTheirCluster(String cluster) throws IOException {
        standIn("srun", "kill -KILL $$");
        standIn("scancel", "");
        var slurm = new Allocator.Slurm(List.of(("-c 2 " + cluster + " --mem=1G").split(" ")));

        allocate(slurm, Map.of(), "lost");

        await().untilAsserted(() ->
                assertThat(calls()).contains("scancel " + cluster + " -n lost", "scancel " + cluster + " -n first"));
        assertThat(slurm.whyWaiting("first")).startsWith("squeue " + cluster + " -h");
    }

    @Test
    void kubernetes_usesExecInsteadOfTheLoggedStreams_andDeletesThePodInItsNamespace() throws Exception {
        standIn(
                "kubectl",
                "case \" $* \" in *' exec '*) while [ $1 != -- ]; do shift; done; shift; exec \"$@\" ;; esac");
        var pods = new Allocator.Kubernetes("temurin", List.of("-n", "batch", "--env=A=b", "--token=mock"), 2, 0);
        allocate(pods, Map.of());

        shell.run("say inside");
        assertThat(shell.answer()).isEqualTo("inside");
        shell.run("exit");
        shell.handle().onExit().get();

        assertThat(calls())
                .anyMatch(line -> line.startsWith("kubectl -n batch --token=mock exec -i first"))
                .anyMatch(line -> line.startsWith("kubectl -n batch --token=mock delete pod first"))
                .noneMatch(line -> line.matches("kubectl run .* (-i|--stdin) .*"));
        assertThat(pods.remedy()).contains("pods/exec").doesNotContain("mock");
    }

    /** The first stand-in asks unless it gets the option, and the second is too old to know it. */
    @ParameterizedTest
    @ValueSource(strings = {"*--interactive=false*) ;; *) exit 0", "*--interactive*) exit 1"})
    void kubernetes_withAKubectlThatAsksOrIsOld_deletesThePod(String reaction) throws IOException {
        Path deleted = folder.resolve("deleted");
        standIn("kubectl", "[ $1 = delete ] || exit 0; case $* in " + reaction + " ;; esac; touch " + deleted);

        allocate(new Allocator.Kubernetes("temurin", List.of(), 1, 0), Map.of());

        await().untilAsserted(() -> assertThat(deleted).exists());
    }
}
