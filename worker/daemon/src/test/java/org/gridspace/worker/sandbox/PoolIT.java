package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the pool of spare sandbox processes: when they start, when they stop and how many there are. */
class PoolIT {
    private static final SandboxRule RULE = new SandboxRule("20s", "20s", "");
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Path NO_FILE = Path.of("test.policy");
    private final JobJar jar = JobJar.of(HostileTasks.class, Invoke.class);

    private static Sandbox open(SpareProcessTimeouts times, int slots, int most, long memory) throws Exception {
        SandboxConfig config = new SandboxConfig(NO_FILE, SandboxLevel.PROCESS, slots, most, memory);
        return Sandbox.open(RULE.profile(), config, times, null);
    }

    private static List<Long> pids(Sandbox sandbox) throws Exception {
        return Marked.javas(sandbox.cleanupProcess().mark()).stream()
                .map(Marked::pid)
                .toList();
    }

    private static void awaitSpare(Sandbox sandbox) {
        await().atMost(SOON).until(() -> sandbox.spares() >= 1); // occasionally two; the second soon exits
    }

    @Test
    void borrow_always_takesTheReadySpareAndHasItsSuccessorStarted() throws Exception {
        try (Sandbox sandbox = open(SpareProcessTimeouts.STANDARD, 2, 2, Long.MAX_VALUE)) {
            for (int i = 0; i < 3; i++) {
                awaitSpare(sandbox);
                List<Long> before = pids(sandbox);
                try (SandboxProcess sandboxProcess = sandbox.borrow()) {
                    assertThat(before).contains(sandboxProcess.pid());
                    awaitSpare(sandbox);
                    assertThat(pids(sandbox)).contains(sandboxProcess.pid()).hasSizeGreaterThan(1);
                }
            }
        }
    }

    @Test
    void spare_thatIdledLong_isReplaced() throws Exception {
        SpareProcessTimeouts quick =
                new SpareProcessTimeouts(Duration.ofMillis(200), Duration.ofMillis(500), Duration.ofSeconds(1));
        try (Sandbox sandbox = open(quick, 1, 1, Long.MAX_VALUE)) {
            awaitSpare(sandbox);
            List<Long> first = await().until(() -> pids(sandbox), pids -> pids.size() == 1); // it may be being replaced
            await().atMost(SOON).until(() -> {
                List<Long> now = pids(sandbox);
                return now.size() == 1 && !now.equals(first) && sandbox.spares() == 1;
            });
        }
    }

    @Test
    void spare_thatDied_isReplacedBeforeAnybodyAsks() throws Exception {
        SpareProcessTimeouts quick =
                new SpareProcessTimeouts(Duration.ofMillis(200), Duration.ofHours(1), Duration.ofHours(1));
        try (Sandbox sandbox = open(quick, 1, 1, Long.MAX_VALUE)) {
            awaitSpare(sandbox);
            long first = pids(sandbox).get(0);
            ProcessHandle.of(first).orElseThrow().destroyForcibly();
            await().atMost(SOON).until(() -> {
                List<Long> now = pids(sandbox);
                return now.size() == 1 && now.get(0) != first && sandbox.spares() == 1;
            });
        }
    }

    /** A process that was still starting must not be forgotten, or it would live as long as the worker. */
    @Test
    void start_forSomebodyWhoIsInterrupted_leavesNoProcess() throws Exception {
        try (Sandbox sandbox = open(SpareProcessTimeouts.STANDARD, 1, 1, Long.MAX_VALUE)) {
            awaitSpare(sandbox);
            List<Long> before = pids(sandbox);
            for (int i = 0; i < 5; i++) {
                Thread.currentThread().interrupt();
                assertThatThrownBy(sandbox::startUnpooled).isInstanceOf(Exception.class);
                assertThat(Thread.interrupted()).isTrue();
            }
            await().during(Duration.ofSeconds(1))
                    .atMost(SOON)
                    .until(() -> pids(sandbox).equals(before));
        }
    }

    @Test
    void child_thatRanIntoALimit_isNeverSeenAgain() throws Exception {
        try (Sandbox sandbox = open(SpareProcessTimeouts.STANDARD, 1, 1, Long.MAX_VALUE)) {
            long poisoned;
            try (SandboxProcess sandboxProcess = sandbox.borrow()) {
                poisoned = sandboxProcess.pid();
                sandboxProcess.load(jar.sha256(), jar.bytes());
                assertThatThrownBy(() -> sandboxProcess.run(Invoke.task(HostileTasks.class, "heapBomb")))
                        .isInstanceOf(SandboxProcessDiedException.class);
                assertThat(sandboxProcess.isAlive()).isFalse();
            }
            for (int i = 0; i < 3; i++) {
                try (SandboxProcess sandboxProcess = sandbox.borrow()) {
                    assertThat(sandboxProcess.pid()).isNotEqualTo(poisoned);
                    sandboxProcess.load(jar.sha256(), jar.bytes());
                    assertThat(sandboxProcess.run(Invoke.task(HostileTasks.class, "served")))
                            .isInstanceOf(TaskReply.Returned.class);
                }
            }
        }
    }

    @Test
    void memory_forOneChildOnly_hasOneAtATimeAndNoSpare() throws Exception {
        long oneChild;
        try (Sandbox sandbox = open(SpareProcessTimeouts.STANDARD, 1, 1, Long.MAX_VALUE)) {
            oneChild = sandbox.processBytes();
        }
        try (Sandbox sandbox = open(SpareProcessTimeouts.STANDARD, 2, 5, oneChild * 3 / 2)) {
            assertThat(sandbox.maxProcesses()).isEqualTo(1);
            assertThat(sandbox.spares()).isZero();
            SandboxProcess first = sandbox.borrow();
            CompletableFuture<SandboxProcess> second = CompletableFuture.supplyAsync(() -> borrowed(sandbox));
            assertThat(pids(sandbox)).containsExactly(first.pid());
            assertThat(second).isNotDone();
            first.close();
            try (SandboxProcess sandboxProcess = second.get(SOON.toSeconds(), TimeUnit.SECONDS)) {
                assertThat(pids(sandbox)).containsExactly(sandboxProcess.pid());
            }
        }
    }

    private static SandboxProcess borrowed(Sandbox sandbox) {
        try {
            return sandbox.borrow();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void memory_tooLittleForAChild_refusesToStart() {
        assertThatThrownBy(() -> open(SpareProcessTimeouts.STANDARD, 1, 1, 64L << 20))
                .isInstanceOf(SandboxUnavailableException.class)
                .hasMessageContaining("--memory");
    }
}
