package org.gridspace.client;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridLock;
import org.gridspace.server.engine.command.FeatureLevel;
import stranger.Goods;

/**
 * Creates the test data for {@link StoredSpacesTest}: the directory of a host that was killed while a client was using
 * its space. {@code testing/build/stored-space.sh} runs it with the classes of the release whose data is wanted.
 */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // command-line program
public final class StoredSpaceMaker {
    /** The name of the resources that are in use when the host is killed. */
    static final String HELD = "held";

    /** The expected value of the shared object after its update. */
    static final long[] CHANGED = {4, 1, 4};

    private static final String PRODUCT = "org.gridspace.console.Gridspace";

    private final List<Process> processes = new ArrayList<>();

    private StoredSpaceMaker() {}

    /**
     * Creates the test data.
     *
     * @param args the directory for the host's data and a backup, and the archive to create from it
     */
    public static void main(String[] args) throws Exception {
        var maker = new StoredSpaceMaker();
        try {
            maker.make(Path.of(args[0]));
        } finally {
            maker.processes.forEach(Process::destroyForcibly);
        }
        pack(Path.of(args[0]), Path.of(args[1]));
        System.exit(0); // some threads may still be waiting for the space
    }

    private void make(Path folder) throws Exception {
        String tracker = start("tracker")[3];
        String place = tracker.substring("jini://".length());
        start("space", "stored", "--data", folder.resolve("data").toString(), "--tracker", place);
        Process host = processes.get(1);
        Grid grid = Grid.connect(tracker + "/stored");
        if (has(TypedSpace.class, "claim")) {
            StoredClaims.create(grid.typedSpace()); // first, so that a snapshot contains them
        }
        if (has(TypedSpace.class, "schedule")) {
            StoredQueues.create(grid.typedSpace());
            if (grid.typedSpace().standard().client().version() >= FeatureLevel.TURNS) {
                URI agent = Grid.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI();
                run("-javaagent:" + Path.of(agent), StoredNamedObjects.class.getName(), tracker + "/stored")
                        .waitFor();
                StoredBacklog.create(grid);
            }
        }
        fill(grid);
        if (has(Grid.class, "handle")) {
            run(Sharing.class.getName(), tracker + "/stored").waitFor(); // the first release lacks sharing and backups
            run(PRODUCT, "backup", "stored", folder.resolve("backup").toString(), "--tracker", place)
                    .waitFor();
        }
        useMeanwhile(grid, grid.space());
        host.destroyForcibly().waitFor(); // kill -9
    }

    private static boolean has(Class<?> type, String method) {
        return Stream.of(type.getMethods()).anyMatch(each -> each.getName().equals(method));
    }

    /** Starts a command in a new process and returns the words of its first line of output. */
    private String[] start(String... words) throws IOException {
        Process process =
                run(Stream.concat(Stream.of(PRODUCT), Stream.of(words)).toArray(String[]::new));
        return process.inputReader(StandardCharsets.UTF_8).readLine().split(" ");
    }

    private Process run(String... program) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m", // so that a few large entries go to disk
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(program));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        processes.add(process);
        return process;
    }

    /** Writes the entries that must survive, and others that are removed again. */
    private static void fill(Grid grid) throws Exception {
        JavaSpace05 space = grid.space();
        for (Entry each : Goods.all()) {
            space.write(each, null, Lease.FOREVER);
            space.write(new Goods.Item("taken", 1), null, Lease.FOREVER);
            space.take(new Goods.Item("taken", null), null, 0);
        }
        for (Goods.Bill bill : Goods.bills()) {
            grid.typedSpace().write(bill, TypedSpace.FOREVER);
        }
        space.write(new Goods.Item("over", 1), null, 1);
        GridLock lock = grid.lock("free");
        lock.lock();
        lock.unlock();
    }

    /** Creates every kind of client state that can exist when a space goes down. */
    private static void useMeanwhile(Grid grid, JavaSpace05 space) throws Exception {
        space.notify(new Goods.Item(), null, event -> {}, Lease.FOREVER, null);
        space.contents(List.of(new Goods.Item()), null, Lease.FOREVER, 10).next();
        grid.lock(HELD).lock();
        grid.typedSpace().takeAsync(Query.of(Goods.Bill.class).where("customer").is("nobody"), TypedSpace.FOREVER);
        TypedSpace inside = grid.typedSpace().begin(Duration.ofHours(1)).space();
        inside.take(Query.of(Goods.Bill.class).where("customer").is("ada"), Duration.ZERO)
                .orElseThrow();
        inside.read(Query.of(Goods.Bill.class).where("customer").is(""), Duration.ZERO)
                .orElseThrow();
        inside.write(new Goods.Bill(HELD, 1, null), TypedSpace.FOREVER);
    }

    /** A program that updates a shared object and exits. */
    static final class Sharing {
        private Sharing() {}

        public static void main(String[] args) {
            try (Grid grid = Grid.connect(args[0])) {
                grid.handle(HELD, long[].class, () -> new long[] {3, 1, 4}).update(its -> its[0]++);
            }
        }
    }

    private static void pack(Path folder, Path archive) throws IOException {
        Files.deleteIfExists(archive);
        try (FileSystem zip =
                        FileSystems.newFileSystem(URI.create("jar:" + archive.toUri()), Map.of("create", "true"));
                Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.skip(1).toList()) {
                if (!file.endsWith("ballast")) { // only reserves disk space
                    Files.copy(file, zip.getPath("/" + folder.relativize(file)));
                }
            }
        }
    }
}
