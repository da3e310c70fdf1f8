package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.job.JobKey;
import org.gridspace.job.LocalResult;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultFolder;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.worker.result.ResultAssembler;
import org.gridspace.worker.result.ResultEntryFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the files through which a sandbox process passes large results to a master on its machine. */
class ResultBuffersIT {
    private static final SandboxRule RULE = rule("16m");
    private static final JobJar JAR = JobJar.of(ResultBufferTasks.class, Invoke.class);

    private final List<Path> offered = new ArrayList<>();
    private int pipedParts;
    private JobKey key;
    private ResultFolder folder;

    private static SandboxRule rule(String fileSize) {
        return new SandboxRule("""
                grant {
                    permission org.gridspace.policy.ResourcePermission "memory", "48m";
                    permission org.gridspace.policy.ResourcePermission "result", "1m";
                    permission org.gridspace.policy.ResourcePermission "file-size", "%s";
                };
                """.formatted(fileSize));
    }

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        key = JobKey.derive(UUID.randomUUID(), null, OwnerSecret.load(temporary.resolve("secret")));
        folder = new ResultFolder(key);
        folder.open();
    }

    @AfterEach
    void closeFolder() {
        folder.close();
    }

    @AfterAll
    static void closeSandboxes() {
        RULE.close();
    }

    private SandboxProcess start(SandboxRule rule, SandboxLevel level, boolean isOwn) throws Exception {
        SandboxProcess process = rule.at(level).borrow();
        process.load(JAR.sha256(), JAR.bytes(), List.of(), key.taskDataKey(), isOwn);
        return process;
    }

    private ResultEntry run(SandboxProcess process, String task) throws Exception {
        var result = new ResultAssembler(null, Runnable::run, false, key);
        try {
            TaskReply reply = process.run(Invoke.task(ResultBufferTasks.class, task), new FakeGrid() {
                @Override
                public void onResultPart(byte[] part) {
                    pipedParts++;
                    result.add(part);
                }

                @Override
                public boolean linkResult(Path buffer) {
                    offered.add(buffer);
                    return result.link(buffer);
                }

                @Override
                public void onLinkedResult(int length) {
                    result.addLinked(length);
                }
            });
            return new ResultEntryFactory(new QueuedTaskEntry(), "worker").of(reply, result);
        } finally {
            result.close();
        }
    }

    private static void consume(ResultEntry result, int seed, int length) throws IOException {
        LocalResult file = LocalResult.in(result);
        byte[] bytes = result.value;
        if (file != null) {
            bytes = Files.readAllBytes(file.path());
            assertThat(file.length()).isEqualTo(bytes.length);
            file.delete();
        }
        assertThat(JobJar.deserialized(bytes)).isEqualTo(ResultBufferTasks.random(seed, length));
    }

    /** Returns the buffers that the process or any process inside it has open. */
    private static List<String> openBuffers(SandboxProcess process) throws IOException {
        ProcessHandle outermost = ProcessHandle.of(process.pid()).orElseThrow();
        List<String> files = new ArrayList<>();
        for (ProcessHandle each :
                Stream.concat(Stream.of(outermost), outermost.descendants()).toList()) {
            for (int i = 0; i < SandboxProcessSettings.BUFFERS; i++) {
                Path link = Path.of("/proc/" + each.pid() + "/fd/" + (SandboxProcessSettings.FIRST_BUFFER + i));
                if (Files.isSymbolicLink(link)) {
                    files.add(Files.readSymbolicLink(link).toString());
                }
            }
        }
        return files.stream().filter(file -> file.contains("-result-")).toList();
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void results_thatAreRead_reuseOneFileAndBypassThePipe(SandboxLevel level) throws Exception {
        try (SandboxProcess process = start(RULE, level, true)) {
            consume(run(process, "longer"), 0, 900_000);
            consume(run(process, "shorter"), 1, 300_000);
            assertThat(run(process, "unsendable").kind).isEqualTo(ResultEntry.Kind.THREW.toString());
            consume(run(process, "longer"), 3, 900_000);

            assertThat(pipedParts).isZero();
            assertThat(offered).hasSize(4).containsOnly(offered.getFirst());
            assertThat(openBuffers(process)).hasSize(SandboxProcessSettings.BUFFERS);
        }
    }

    @Test
    void results_thatAreNotRead_stayIntactAndOutliveTheirProcess() throws Exception {
        List<ResultEntry> results = new ArrayList<>();
        try (SandboxProcess process = start(RULE, SandboxLevel.PROCESS, true)) {
            for (int i = 0; i < SandboxProcessSettings.BUFFERS + 2; i++) {
                results.add(run(process, "longer"));
            }
        }

        assertThat(offered).hasSize(SandboxProcessSettings.BUFFERS).doesNotHaveDuplicates();
        await().until(() -> offered.stream().noneMatch(Files::exists));
        for (int i = 0; i < results.size(); i++) {
            consume(results.get(i), i, 900_000);
        }
    }

    @Test
    void result_withoutTheMastersFolder_takesThePipe() throws Exception {
        folder.close();
        try (SandboxProcess process = start(RULE, SandboxLevel.PROCESS, true)) {
            consume(run(process, "longer"), 0, 900_000);

            assertThat(offered.getFirst()).isEmptyFile();
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void jobOfAnotherOwner_evenIfItTrustsTheWorker_hasNoBuffer(SandboxLevel level) throws Exception {
        try (SandboxProcess process = start(RULE, level, false)) {
            assertThat(openBuffers(process)).isEmpty();
            consume(run(process, "longer"), 0, 900_000);

            assertThat(offered).isEmpty();
        }
    }

    @Test
    void buffer_thatCannotBeWrittenFully_isContinuedThroughThePipe() throws Exception {
        try (var rule = rule("512k");
                SandboxProcess process = start(rule, SandboxLevel.PROCESS, true)) {
            consume(run(process, "longer"), 0, 900_000);
            consume(run(process, "shorter"), 1, 300_000);

            assertThat(pipedParts).isPositive();
        }
    }

    @Test
    void result_aboveTheLimit_failsAndLeavesNoFile() throws Exception {
        try (SandboxProcess process = start(RULE, SandboxLevel.PROCESS, true)) {
            assertThatThrownBy(() -> run(process, "tooLong")).hasMessageContaining("exceeded the limit result");

            assertThat(LocalResult.unused(key).path().getParent()).isEmptyDirectory();
        }
    }

    @Test
    void buffer_longerThanTheLimitOnResults_endsItsProcess() throws Exception {
        try (SandboxProcess process = start(RULE, SandboxLevel.PROCESS, true)) {
            consume(run(process, "longer"), 0, 900_000);
            ProcessHandle handle = ProcessHandle.of(process.pid()).orElseThrow();

            Files.write(offered.getFirst(), new byte[2 << 20]);

            assertThat(handle.onExit()).succeedsWithin(20, TimeUnit.SECONDS);
        }
    }
}
