package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameInput;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.stranger.StubbornTasks;
import org.gridspace.stranger.StubbornTasks.Endless;
import org.gridspace.stranger.StubbornTasks.Hoarder;
import org.gridspace.travel.TaskEnvelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a sandbox process on its real runtime image by exchanging frames with it directly, without a worker. */
@Timeout(60)
class ChildProcessTest {
    private static final Pattern CODEC = Pattern.compile(
            "org/gridspace/(sandbox/runtime/grid|task|codec|common|entry|vocabulary|weaving|wire|shaded/kryo|shaded/asm)/.*|org/gridspace/client/(FormerName|RemovedFields).class|org/gridspace/disk/(AtomicFiles.*|Os.class|TextFileDecoder.class|TreeDeleter.class)|org/gridspace/job/(SandboxDemand|QueuedTaskEntry)(\\$\\$Function\\d+)?.class|net/jini/core/entry/.*|com/esotericsoftware/kryo/.*|org/objectweb/asm/.*");

    private Process child;
    private FrameOutput out;
    private FrameInput in;
    private BufferedReader printed;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        SandboxImage image = SandboxImage.find(folder, false);
        child = command(image).start();
        out = new FrameOutput(child.getOutputStream());
        in = new FrameInput(new BufferedInputStream(child.getInputStream()));
        printed = new BufferedReader(new InputStreamReader(child.getErrorStream(), StandardCharsets.UTF_8));
        settings().write(out).send();
        assertThat(in.next(100).type()).isEqualTo(FrameType.READY);
    }

    private static ProcessBuilder command(SandboxImage image, String... jvmOptions) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                image.java().toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-Dsun.misc.unsafe.memory.access=allow"));
        command.addAll(List.of(jvmOptions));
        command.addAll(List.of("-cp", image.classPath(), ChildMain.class.getName()));
        return new ProcessBuilder(command).directory(image.home().toFile());
    }

    private static SandboxProcessSettings settings() {
        return new SandboxProcessSettings(1_000, 1_000, List.of());
    }

    @AfterEach
    void kill() {
        child.destroyForcibly();
    }

    private int exitCode() throws InterruptedException {
        assertThat(child.waitFor(20, TimeUnit.SECONDS)).isTrue();
        return child.exitValue();
    }

    private void loadAndRun(Callable<Object> body) throws Exception {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar)) {
            for (Class<?> type : List.of(StubbornTasks.class, Endless.class, Hoarder.class)) {
                String name = type.getName().replace('.', '/') + ".class";
                zip.putNextEntry(new ZipEntry(name));
                zip.write(type.getResourceAsStream("/" + name).readAllBytes());
            }
        }
        out.begin(FrameType.LOAD)
                .text(JobJar.hexOfSha256(jar.toByteArray()))
                .number(0)
                .bytes(null)
                .rest(jar.toByteArray(), jar.size());
        out.send();
        assertThat(in.next(100).type()).isEqualTo(FrameType.LOADED);
        byte[] task = TaskEnvelope.around(body).toByteArray();
        out.begin(FrameType.RUN).longNumber(1).longNumber(2).number(-1);
        out.rest(task, task.length).send();
        Frame begun = in.next(100);
        assertThat(begun.type()).isEqualTo(FrameType.PRINTED);
        assertThat(begun.longNumber()).isZero();
        assertThat(new String(begun.rest(), StandardCharsets.UTF_8)).isEqualTo("begun\n");
    }

    @Test
    void worker_closesThePipeWhileATaskLoops_endsTheChild() throws Exception {
        loadAndRun(new Endless());
        child.getOutputStream().close();
        assertThat(exitCode()).isEqualTo(ChildMain.WORKER_GONE);
    }

    /**
     * If the worker is killed in the middle of a frame, the sandbox process tries to print an error before it exits.
     */
    @Test
    void worker_goneWithinAFrameWhileATaskHoldsTheErrorStream_endsTheChild() throws Exception {
        loadAndRun(new Hoarder());
        child.getOutputStream().write(new byte[] {0, 0, 1, 0, 1});
        child.getOutputStream().close();
        assertThat(exitCode()).isEqualTo(ChildMain.BROKEN);
        assertThat(printed.lines()).last().asString().contains("a frame is truncated");
    }

    @Test
    void worker_asksAgainBeforeTheAnswer_endsTheChild() throws Exception {
        loadAndRun(new Endless());
        out.begin(FrameType.RUN).send();
        assertThat(exitCode()).isEqualTo(ChildMain.BROKEN);
    }

    @Test
    void worker_runsBeforeLoading_endsTheChild() throws Exception {
        out.begin(FrameType.RUN).send();
        assertThat(exitCode()).isEqualTo(ChildMain.BROKEN);
    }

    @Test
    void worker_sendsGarbage_endsTheChild() throws Exception {
        child.getOutputStream().write(new byte[] {-1, -1, -1, -1, -1});
        child.getOutputStream().flush();
        assertThat(exitCode()).isEqualTo(ChildMain.BROKEN);
    }

    @Test
    void image_always_hasTheChildOnly(@TempDir Path folder) throws Exception {
        SandboxImage image = SandboxImage.find(folder, false);
        try (var jar = new java.util.zip.ZipFile(image.childJar().toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .allMatch(n -> n.matches("org/gridspace/(sandbox/runtime|child|code/stored|graph|travel)/.*"))
                    .noneMatch(n -> n.startsWith("org/gridspace/sandbox/runtime/image/"))
                    .noneMatch(n -> n.startsWith("org/gridspace/sandbox/runtime/grid/"));
        }
        try (var jar = new java.util.zip.ZipFile(image.codecJar().toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .contains("net/jini/core/entry/Entry.class", "org/gridspace/task/JobSpace.class")
                    .allMatch(n -> CODEC.matcher(n).matches());
        }
    }

    @Test
    void freshChild_always_hasLoadedNothingOfTheCodec(@TempDir Path folder) throws Exception {
        SandboxImage image = SandboxImage.find(folder, false);
        Path log = folder.resolve("loaded");
        Process fresh = command(image, "-Xlog:class+load:file=" + log)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            settings().write(new FrameOutput(fresh.getOutputStream())).send();
            assertThat(new FrameInput(new BufferedInputStream(fresh.getInputStream()))
                            .next(100)
                            .type())
                    .isEqualTo(FrameType.READY);
            fresh.getOutputStream().close();
            assertThat(fresh.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readString(log))
                    .contains("org.gridspace.sandbox.runtime.JobSpaceProvider")
                    .doesNotContain(
                            "org.gridspace.codec.", "org.gridspace.wire.", "org.gridspace.sandbox.runtime.grid.");
        } finally {
            fresh.destroyForcibly();
        }
    }
}
