package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.worker.Compiling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limits of a worker that is root but cannot inspect other users' processes, as in a container. */
class WithoutPtraceIT {
    /**
     * Runs tasks and records how they end. The arguments are the file for the record, and then the tasks as
     * {@code LEVEL:method} of {@link MemoryTasks}.
     */
    public static final class Worker {
        private Worker() {}

        public static void main(String[] arguments) throws Exception {
            List<String> outcomes = new ArrayList<>();
            JobJar jar = JobJar.of(MemoryTasks.class, Invoke.class);
            try (var rule = new SandboxRule("40s", "40s", """
                permission org.gridspace.policy.SandboxPermission "everythingInside";
                permission org.gridspace.policy.ResourcePermission "files", "200";
                permission org.gridspace.policy.ResourcePermission "scratch", "500m";
                """)) {
                for (String task : List.of(arguments).subList(1, arguments.length)) {
                    String[] levelAndMethod = task.split(":", 2);
                    try (SandboxProcess process =
                            rule.at(SandboxLevel.valueOf(levelAndMethod[0])).borrow()) {
                        process.load(jar.sha256(), jar.bytes());
                        TaskReply reply = process.run(Invoke.task(MemoryTasks.class, levelAndMethod[1]));
                        await().during(Duration.ofSeconds(1)).until(process::isAlive);
                        outcomes.add(task + " " + reply.getClass().getSimpleName());
                    } catch (SandboxProcessDiedException e) {
                        outcomes.add(task + " " + e.getMessage());
                    }
                }
            }
            Files.write(Path.of(arguments[0]), outcomes);
        }
    }

    @Test
    @Timeout(180)
    void run_honestTaskReturns_andTheLimitsHold(@TempDir Path folder) throws Exception {
        assumeTrue(LaunchPlan.dropsRoot() && SandboxRule.hasBubblewrap(), "needs root and bubblewrap");
        List<String> command = new ArrayList<>(List.of(
                SystemTools.setpriv().orElseThrow().toString(),
                "--bounding-set=-sys_ptrace",
                "--inh-caps=-sys_ptrace",
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(Compiling.options());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Worker.class.getName()));
        Path outcomes = folder.resolve("outcomes");
        command.add(outcomes.toString());
        command.addAll(List.of("FULL:ordinaryServer", "FULL:socketBuffers", "FULL:emptyFolders", "FULL:filesInMemory"));
        command.add("PROCESS:sharedMemory");
        Process worker = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String log = new String(worker.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(worker.waitFor()).as(log).isZero();
            String output = Files.readString(outcomes);

            assertThat(output)
                    .contains("FULL:ordinaryServer Returned")
                    .containsPattern("FULL:socketBuffers .*MiB of pipes, sockets")
                    .containsPattern("FULL:emptyFolders .*allows 200")
                    .containsPattern("FULL:filesInMemory .*MiB of temporary files");
            assertThat(output).containsPattern("PROCESS:sharedMemory .*MiB of shared memory");
        } finally {
            worker.destroyForcibly();
        }
    }
}
