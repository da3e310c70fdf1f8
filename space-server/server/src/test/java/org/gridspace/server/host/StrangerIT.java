package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import stranger.Answer;
import stranger.Collector;
import stranger.Detail;
import stranger.Job;
import stranger.MasterWorker;
import stranger.Mover;
import stranger.Parcel;
import stranger.Picture;
import stranger.Stranger;
import stranger.UrgentParcel;

/** Tests a plain Jini client in a separate process, with only two jars and no JVM flags. */
class StrangerIT {
    @TempDir
    Path temp;

    /** Prepares the space before the client starts. */
    private Work before = space -> {};
    /** Checks the space after the client has exited. */
    private Work after = space -> {};

    private interface Work {
        void with(JavaSpace05 space) throws Exception;
    }

    private static String jar(String artifact) {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(path -> path.contains(artifact) && path.endsWith(".jar"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No jar of " + artifact + ": build with the package phase"));
    }

    private void copy(Class<?> type) throws Exception {
        String file = type.getName().replace('.', '/') + ".class";
        Path target = temp.resolve(file);
        Files.createDirectories(target.getParent());
        try (InputStream in = type.getResourceAsStream("/" + file)) {
            Files.copy(in, target);
        }
    }

    @Test
    void stranger_twoJarsNoFlags_writesAndTakesItsOwnEntry() throws Exception {
        assertThat(run(Stranger.class, List.of(), jar("gridspace-client"), jar("gridspace-river")))
                .containsExactly("took 7 seven 49", "left null", "outside null", "committed 7");
    }

    /** The expected result is the sum of i (i - 1) / 2 for the upper bounds i = 0, 1000, ..., 19000. */
    @Test
    void masterWorker_twoJarsNoFlags_runsAsItDidTwentyYearsAgo() throws Exception {
        long sum = LongStream.range(0, 20)
                .map(i -> i * 1_000)
                .map(i -> i * (i - 1) / 2)
                .sum();
        assertThat(run(MasterWorker.class, List.of(), jar("gridspace-client"), jar("gridspace-river")))
                .containsExactly("answers 20 sum " + sum + " heard true retried true problems 0 left null");
    }

    /**
     * Entry Specification, ES.1.4: if the entry's class is missing, there is no partial entry. If only a field's class
     * is missing, the other fields are available.
     */
    @Test
    void collector_withoutTheClassOfASubclass_getsNothingButTheException() throws Exception {
        copy(Collector.class);
        copy(Parcel.class);
        before = this::writeUrgentParcels;
        assertThat(start(Collector.class, List.of(), jar("gridspace-client"), jar("gridspace-river")))
                .containsExactly("null null 1", "null null 1", "good [] bad null null 1", "left null");
    }

    @Test
    void collector_withoutAFieldsClass_getsTheOtherFields() throws Exception {
        copy(Collector.class);
        copy(Parcel.class);
        before = this::writeParcels;
        assertThat(start(Collector.class, List.of(), jar("gridspace-client"), jar("gridspace-river")))
                .containsExactly(
                        "Parcel [content] 1", "Parcel [content] 1", "good [] bad Parcel [content] 1", "left null");
    }

    /** Tools that clear a space or move its contents do this. */
    @Test
    void mover_withoutTheEntriesClasses_losesNothing() throws Exception {
        copy(Mover.class);
        copy(Parcel.class);
        before = this::writeUrgentParcels;
        after = space -> assertThat(space.take(List.of(new UrgentParcel()), null, JavaSpace05.NO_WAIT, 10).stream()
                        .map(entry -> ((UrgentParcel) entry).until))
                .containsExactlyInAnyOrder("0:00", "1:00", "2:00");
        String parcel = "an entry of class stranger.UrgentParcel";
        assertThat(start(Mover.class, List.of(), jar("gridspace-client"), jar("gridspace-river")))
                .containsExactly("[" + String.join(", ", parcel, parcel, parcel) + "] left null");
    }

    private void writeUrgentParcels(JavaSpace05 space) throws Exception {
        for (int i = 0; i < 3; i++) {
            UrgentParcel parcel = new UrgentParcel();
            parcel.number = i;
            parcel.until = i + ":00";
            space.write(parcel, null, Lease.FOREVER);
        }
    }

    private void writeParcels(JavaSpace05 space) throws Exception {
        for (int i = 0; i < 3; i++) {
            Parcel parcel = new Parcel();
            parcel.number = i;
            parcel.content = new Detail("seven", 49);
            space.write(parcel, null, Lease.FOREVER);
        }
    }

    private List<String> run(Class<?> program, List<String> flags, String... jars) throws Exception {
        for (Class<?> type :
                List.of(Stranger.class, Picture.class, Detail.class, MasterWorker.class, Job.class, Answer.class)) {
            copy(type);
        }
        return start(program, flags, jars);
    }

    private List<String> start(Class<?> program, List<String> flags, String... jars) throws Exception {
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                SpaceHost host =
                        SpaceHost.start(new SpaceHostConfig("render", GridNetwork.loopback(tracker.address()), 0))) {
            assertThat(host.awaitRegistered(Duration.ofSeconds(20))).isTrue();
            before.with(new RemoteSpace(host.address()));
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(flags);
            command.add("-cp");
            command.add(temp + File.pathSeparator + String.join(File.pathSeparator, jars));
            command.addAll(List.of(program.getName(), "jini://" + tracker.address(), "render"));
            Path output = temp.resolve("output");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            boolean ended = process.waitFor(60, TimeUnit.SECONDS);
            process.destroyForcibly();
            List<String> lines = Files.readAllLines(output);
            assertThat(ended).as("%s", lines).isTrue();
            after.with(new RemoteSpace(host.address()));
            return lines;
        }
    }
}
