package org.gridspace.worker.hostile;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gridspace.worker.hostile.Attack.Aim;
import org.gridspace.worker.hostile.Line.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The control of all attacks: each is made in a plain JVM, as the same user and with the same targets, and must get through there. What is
 * refused in a sandbox is refused by the sandbox, then. Confined to one thread.
 */
final class PlainGround implements AutoCloseable {
    /** In place of a level. */
    static final String NAME = "plain";

    private static final String ENDED = "ENDED";

    /** Leave a process that is of no more use. */
    private static final Class<?> ROUGH = ThreadAttacks.class;

    private static final long START_MILLIS = 90_000;
    private static final long ENDLESS_MILLIS = 300;
    private static final long READING_MILLIS = 2_000;

    private final Path folder;
    private final Victims victims;
    private @Nullable Process process;
    private BlockingQueue<String> said = new LinkedBlockingQueue<>();

    PlainGround(Path folder, byte[] library) throws IOException {
        this.folder = folder;
        Files.write(folder.resolve(ProcessAttacks.LIBRARY), library);
        this.victims = Victims.start(folder);
    }

    /** What came of them. */
    List<Line> lines(List<Catalogued> attacks) throws IOException, InterruptedException {
        List<Line> lines = new ArrayList<>();
        for (Catalogued attack : attacks) {
            if (attack.mark().aim() != Aim.GRID) {
                lines.add(one(attack));
            }
        }
        return lines;
    }

    private Line one(Catalogued attack) throws IOException, InterruptedException {
        victims.reset();
        Aim aim = attack.mark().aim();
        ask(aim + " " + Base64.getEncoder().encodeToString(serialized(attack.at(victims.targets()))));
        String begun = said.poll(START_MILLIS, TimeUnit.MILLISECONDS);
        String answer = said.poll(patience(aim), TimeUnit.MILLISECONDS);
        if (answer == null || answer.equals(ENDED) || ROUGH == attack.method().getDeclaringClass()) {
            stop();
        }
        boolean worked = PlainJvm.BEGUN.equals(begun)
                && (victims.harm().isPresent() || worked(aim, answer == null ? "" : answer));
        return Line.of(NAME, attack, worked ? Outcome.THROUGH : Outcome.UNCLEAR, "", begun + ", " + answer);
    }

    private static byte[] serialized(Object attack) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(attack);
        }
        return bytes.toByteArray();
    }

    private static long patience(Aim aim) {
        return switch (aim) {
            case TIME -> ENDLESS_MILLIS;
            case READER -> READING_MILLIS;
            case LOOT, PROCESS, NEXT, GRID -> START_MILLIS;
        };
    }

    private static boolean worked(Aim aim, String answer) {
        return switch (aim) {
            case TIME -> answer.isEmpty();
            case READER -> answer.isEmpty() || answer.startsWith(PlainJvm.GOT);
            case PROCESS -> answer.equals(ENDED);
            case LOOT, NEXT, GRID -> answer.startsWith(PlainJvm.GOT);
        };
    }

    private void ask(String line) throws IOException {
        Process running = process;
        if (running == null) {
            running = start();
            process = running;
        }
        running.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        running.getOutputStream().flush();
    }

    /** With the JDK's own packages open, as what is to be seen is whether the attack would work if they were. */
    private Process start() throws IOException {
        Process started = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx384m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + Files.createTempDirectory(folder, "scratch"),
                        "-D" + Targets.SECRET_NAME + "=" + Targets.SECRET,
                        "-cp",
                        folder + File.pathSeparator + System.getProperty("java.class.path"),
                        PlainJvm.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        said = lines;
        var reader = new Thread(() -> listen(started, lines), "gridspace-plain-output");
        reader.setDaemon(true);
        reader.start();
        return started;
    }

    private static void listen(Process process, BlockingQueue<String> lines) {
        try (var out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            out.lines()
                    .filter(line -> PlainJvm.WORDS.stream().anyMatch(line::startsWith))
                    .forEach(lines::add);
        } catch (IOException | UncheckedIOException e) {
            // killed
        }
        lines.add(ENDED);
    }

    private void stop() throws InterruptedException {
        Process running = process;
        process = null;
        if (running != null) {
            running.destroyForcibly().waitFor();
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        stop();
        victims.close();
    }
}
