package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.gridspace.cli.system.HandmadeGrid;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Spin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code gridspace run} against a grid of separate processes. */
class RunIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    private HandmadeGrid grid;

    @BeforeEach
    void start() throws Exception {
        grid = new HandmadeGrid(folder, 1);
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    @Test
    void run_example_makesTheJobsSpaceItself() throws Exception {
        try (Launched run =
                Launched.gridspace("run", "primes", "--limit", "1000000", "--tracker", grid.trackerAddress())) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("primes<=1000000: 78498");
        }
    }

    @Test
    void run_exampleInANamedSpace_usesThat() throws Exception {
        try (Launched run = Launched.gridspace(
                "run", "--tracker", grid.trackerAddress(), "--space", "render", "primes", "--limit", "1000")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("primes<=1000: 168");
        }
        try (Launched run = Launched.gridspace(
                "run", "--tracker", grid.trackerAddress(), "--space", "rendr", "primes", "--limit", "1000")) {
            assertThat(run.awaitExit(PATIENCE)).isEqualTo(4);
            assertThat(run.err())
                    .containsExactly("gridspace run: no space named 'rendr' is registered; registered spaces: render");
        }
    }

    @Test
    void run_withoutWorkers_saysSoOnceAndWaitsForOne() throws Exception {
        Launched worker = grid.workers().get(0);
        worker.signal("TERM");
        worker.awaitExit(Duration.ofSeconds(5));
        try (Launched run =
                Launched.gridspace("run", "primes", "--limit", "1000", "--tracker", grid.trackerAddress())) {
            run.awaitErr("gridspace run: the grid has no workers yet; waiting for one");
            grid.startWorker().awaitReady();
            assertThat(run.awaitExit(PATIENCE)).isZero();
            assertThat(run.out()).containsExactly("primes<=1000: 168");
            assertThat(run.err()).filteredOn(line -> line.contains("no worker")).hasSize(1);
        }
    }

    @Test
    void run_withoutWorkersAndWithoutAJob_printsNothing() throws Exception {
        Launched worker = grid.workers().get(0);
        worker.signal("TERM");
        worker.awaitExit(Duration.ofSeconds(5));
        Files.writeString(folder.resolve("Note.java"), """
                record Note(String text) {
                    public static void main(String[] args) {
                        try (var grid = org.gridspace.grid.Grid.connect()) {
                            grid.typedSpace().write(new Note("hello"), java.time.Duration.ofMinutes(1));
                        }
                    }
                }
                """);
        try (Launched run = Launched.gridspaceIn(
                folder, List.of(), "run", "Note.java", "--tracker", grid.trackerAddress(), "--space", "render")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.err()).isEmpty();
        }
    }

    @Test
    void run_withoutSpace_usesTheGridsSpaceUnlessATemporaryOneIsAskedFor() throws Exception {
        String tracker = "--tracker=" + grid.trackerAddress();

        assertThat(runCounter(List.of(), tracker).out()).containsExactly("1");
        assertThat(runCounter(List.of(), tracker, "--temporary-space").out()).containsExactly("1");
        assertThat(runCounter(List.of(), tracker, "--space=render").out()).containsExactly("2");
    }

    @Test
    void run_whileAHostWithItsOwnFolderIsStopped_doesNotReadAnEmptySpaceUntilThatIsDestroyed() throws Exception {
        stopTheSpace();
        String tracker = "--tracker=" + grid.trackerAddress();
        String[] start = {"space", "shop", tracker, "--data=" + folder.resolve("shop")};
        try (Launched host = Launched.gridspace(start)) {
            host.awaitReady();
            host.signal("TERM");
            host.awaitExit(PATIENCE);
        }

        Launched refused = runCounter(List.of(), tracker);

        assertThat(refused.out()).isEmpty();
        assertThat(String.join("\n", refused.err())).contains("'shop'", "is not running", "--temporary-space");
        try (Launched host = Launched.gridspace(start)) {
            host.awaitReady();
            try (Launched destroy = Launched.gridspace("destroy", "shop", "--yes", tracker)) {
                assertThat(destroy.awaitExit(PATIENCE)).as("%s", destroy.err()).isZero();
            }
        }
        assertThat(runCounter(List.of(), tracker).out()).containsExactly("1");
    }

    @Test
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program prints
    void run_beforeTheHostHasStarted_endsAConsumerButNotAJob() throws Exception {
        stopTheSpace();
        Files.writeString(folder.resolve("Waiter.java"), """
                import java.nio.file.*;
                import org.gridspace.client.*;

                record Order(int number) {}

                void main(String[] args) throws Exception {
                    try (var grid = org.gridspace.grid.Grid.connect();
                            var pool = grid.executor("waiter")) {
                        System.err.println("task " + pool.submit(() -> 7).get());
                        if (args[0].equals("take")) {
                            grid.typedSpace().take(Query.of(Order.class), TypedSpace.FOREVER);
                        }
                        while (!Files.exists(Path.of("done"))) {
                            pool.submit(() -> 7).get();
                        }
                    }
                }
                """);
        String tracker = "--tracker=" + grid.trackerAddress();

        try (Launched job = Launched.gridspaceIn(folder, List.of(), "run", tracker, "Waiter.java", "job")) {
            job.awaitErr("task 7");
            try (Launched consumer = Launched.gridspaceIn(folder, List.of(), "run", tracker, "Waiter.java", "take")) {
                consumer.awaitErr("task 7");
                try (Launched host = Launched.gridspace("space", "shop", tracker)) {
                    host.awaitReady();

                    assertThat(consumer.awaitExit(PATIENCE)).isEqualTo(4);
                    assertThat(String.join("\n", consumer.err())).contains("'shop' has started", "--temporary-space");
                    Files.createFile(folder.resolve("done"));
                    assertThat(job.awaitExit(PATIENCE)).as("%s", job.err()).isZero();
                }
            }
        }
    }

    private void stopTheSpace() throws Exception {
        grid.space().signal("TERM");
        grid.space().awaitExit(PATIENCE);
    }

    @Test
    void run_inAGridWithoutASpace_failsIfDataIsLeftUnlessATemporarySpaceIsAskedFor() throws Exception {
        stopTheSpace();
        Files.writeString(folder.resolve("Checkout.java"), """
                import org.gridspace.client.*;

                record Order(int number) {}

                void main(String[] args) throws Exception {
                    try (var grid = org.gridspace.grid.Grid.connect()) {
                        grid.typedSpace().write(new Order(1), TypedSpace.FOREVER);
                        if (args[0].equals("take")) {
                            grid.typedSpace().take(Query.of(Order.class), TypedSpace.FOREVER);
                        } else if (args[0].equals("exit")) {
                            System.exit(0);
                        }
                    }
                }
                """);
        String tracker = "--tracker=" + grid.trackerAddress();

        try (Launched left = Launched.gridspaceIn(folder, List.of(), "run", tracker, "Checkout.java", "leave");
                Launched exited = Launched.gridspaceIn(folder, List.of(), "run", tracker, "Checkout.java", "exit");
                Launched taken = Launched.gridspaceIn(folder, List.of(), "run", tracker, "Checkout.java", "take");
                Launched asked = Launched.gridspaceIn(
                        folder, List.of(), "run", tracker, "--temporary-space", "Checkout.java", "leave")) {
            assertThat(left.awaitExit(PATIENCE)).as("%s", left.err()).isOne();
            assertThat(runCounter(List.of(), tracker).awaitExit(PATIENCE)).isOne();
            assertThat(String.join("\n", left.err())).contains("are lost", "--temporary-space");
            assertThat(exited.awaitExit(PATIENCE)).as("%s", exited.err()).isOne();
            assertThat(String.join("\n", exited.err())).contains("are lost");
            assertThat(taken.awaitExit(PATIENCE)).as("%s", taken.err()).isZero();
            assertThat(asked.awaitExit(PATIENCE)).as("%s", asked.err()).isZero();
        }
    }

    @Test
    void run_whileASpaceThatThisMachineStoresIsStopped_doesNotReadAnEmptyOne() throws Exception {
        stopTheSpace();
        List<String> java = List.of("-Dgridspace.directory=" + folder.resolve("home"));
        String tracker = "--tracker=" + grid.trackerAddress();
        try (Launched host = Launched.gridspaceIn(folder, java, "space", "shop", tracker)) {
            host.awaitReady();
            assertThat(runCounter(java, tracker).out()).containsExactly("1");
            host.signal("TERM");
            host.awaitExit(PATIENCE);
        }

        for (String where : List.of(tracker, "--groups=none-" + UUID.randomUUID())) {
            Launched refused = runCounter(java, where, "--connect-timeout=5s");

            assertThat(refused.out()).isEmpty();
            assertThat(String.join("\n", refused.err())).contains("stores one in", "shop", "--temporary-space");
        }
    }

    @Test
    void run_whileTheNodeIsStopped_failsUnlessATemporarySpaceIsAskedFor() throws Exception {
        Path home = Files.createDirectory(folder.resolve("stopped"));
        Files.writeString(home.resolve("node.conf"), "space = shop\n");
        List<String> java = List.of("-Dgridspace.directory=" + home);
        String nowhere = "--groups=none-" + UUID.randomUUID();

        Launched refused = runCounter(java, nowhere, "--connect-timeout=1s");

        assertThat(refused.awaitExit(PATIENCE)).isNotZero();
        assertThat(String.join("\n", refused.err())).contains("is not running", "--temporary-space");
        assertThat(runCounter(java, nowhere, "--connect-timeout=1s", "--temporary-space")
                        .out())
                .containsExactly("1");
    }

    /** Runs a program that counts its runs in the space. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program prints
    private Launched runCounter(List<String> java, String... options) throws Exception {
        Files.writeString(folder.resolve("Counter.java"), """
                class Counter {
                    public static void main(String[] args) {
                        try (var grid = org.gridspace.grid.Grid.connect()) {
                            System.out.println(grid.atomicLong("runs").incrementAndGet());
                        }
                    }
                }
                """);
        List<String> words = new ArrayList<>(List.of("run"));
        words.addAll(List.of(options));
        words.add("Counter.java");
        try (Launched run = Launched.gridspaceIn(folder, java, words.toArray(String[]::new))) {
            run.awaitExit(PATIENCE);
            return run;
        }
    }

    @Test
    void run_jar_givesItArgumentsAndTheGridsAddress() throws Exception {
        Path jar = jar(MasterProgram.class.getName());
        try (Launched run = Launched.gridspaceWithoutTests(
                folder, "run", "--tracker", grid.trackerAddress(), jar.toString(), "20", "--", "--host", "x")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("[20, --host, x] sum " + MasterProgram.sum(20));
        }
    }

    @Test
    void run_jarWhoseMainThrows_endsWithOneAndItsTrace() throws Exception {
        Path jar = jar(MasterProgram.class.getName());
        try (Launched run = Launched.gridspaceWithoutTests(
                folder, "run", "--tracker", grid.trackerAddress(), jar.toString(), "fail")) {
            assertThat(run.awaitExit(PATIENCE)).isEqualTo(1);
            assertThat(run.err())
                    .startsWith(
                            "Exception in thread \"main\" java.lang.NumberFormatException: For input string: \"fail\"")
                    .last()
                    .asString()
                    .startsWith("\tat " + MasterProgram.class.getName() + ".main(MasterProgram.java:");
        }
    }

    @Test
    void run_jarWithoutMain_endsWithTwo() throws Exception {
        Path jar = jar("nowhere.Main");
        try (Launched run =
                Launched.gridspaceWithoutTests(folder, "run", "--tracker", grid.trackerAddress(), jar.toString())) {
            assertThat(run.awaitExit(PATIENCE)).isEqualTo(2);
            assertThat(run.err())
                    .containsExactly(
                            "gridspace run: " + jar
                                    + ": nowhere.Main has no public static main(String[]); add one, or run the file that has it");
        }
    }

    private Path jar(String mainClass) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, mainClass);
        Path file = folder.resolve("master.jar");
        try (OutputStream out = Files.newOutputStream(file);
                var jar = new JarOutputStream(out, manifest)) {
            for (Class<?> type : new Class<?>[] {MasterProgram.class, Spin.class}) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (var bytes = type.getResourceAsStream("/" + name)) {
                    bytes.transferTo(jar);
                }
                jar.closeEntry();
            }
        }
        return file;
    }

    @Test
    void help_listsExamplesWithTheirOptions() throws Exception {
        try (Launched help = Launched.gridspace("run", "--help")) {
            assertThat(help.awaitExit(PATIENCE)).isZero();
            assertThat(help.out())
                    .anyMatch(line -> line.contains("primes: "))
                    .anyMatch(line -> line.contains("--limit "));
        }
    }
}
