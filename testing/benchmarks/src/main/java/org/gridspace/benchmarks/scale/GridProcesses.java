package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.grid.Grid;
import org.gridspace.keys.ProcessCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Starts the processes of a simulated grid, and kills them if the machine is running out of threads or memory. Used by
 * one thread.
 */
final class GridProcesses implements AutoCloseable {
    /** The time limit for one command. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final long CHECK_MILLIS = 100;
    private static final List<String> INHERITED_PROPERTIES =
            List.of("java.util.logging.manager", "io.netty.leakDetection.level");

    /** As for {@code gridspace node}: the optimizing compiler would otherwise take more time than the nodes. */
    private static final List<String> COMPILER_OPTIONS = List.of(
            "-XX:Tier4InvocationThreshold=100000",
            "-XX:Tier4MinInvocationThreshold=12000",
            "-XX:Tier4CompileThreshold=300000",
            "-XX:Tier4BackEdgeThreshold=800000");

    private final Path folder;
    private final Class<?> nodeMain;
    private final List<ChildProcess> all = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();
    private volatile @Nullable String shortage;

    /** @param nodeMain the main class that calls {@link NodeProcess#serve} */
    GridProcesses(Path folder, Class<?> nodeMain) {
        this.folder = folder;
        this.nodeMain = nodeMain;
        watchdog.scheduleWithFixedDelay(this::check, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Starts a {@link NodeProcess} that has no nodes yet. */
    ChildProcess startNodeProcess(String name, int heapMegabytes) throws IOException {
        return start(name, JavaCommand.own(options(heapMegabytes)), nodeMain);
    }

    /** Starts a {@link ScaleMaster}. It has a short class path, because every job uploads it. */
    ChildProcess startMaster(int heapMegabytes) throws IOException {
        List<String> classPath = Stream.of(ScaleMaster.class, Grid.class, Entry.class)
                .map(JavaCommand::classPathEntryOf)
                .toList();
        List<String> options = JavaCommand.own(options(heapMegabytes)).options().stream()
                .filter(option -> !option.matches("-XX:SharedArchiveFile=.*|-Djava.util.logging.*"))
                .toList();
        return start("master", new JavaCommand(options, classPath), ScaleMaster.class);
    }

    private String[] options(int heapMegabytes) {
        List<String> options = new ArrayList<>(List.of(
                "-Xmx" + heapMegabytes + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dgridspace.home=" + folder.resolve("home-" + all.size()),
                "-D" + ProcessCredentials.PROPERTY + "=none"));
        options.addAll(COMPILER_OPTIONS);
        INHERITED_PROPERTIES.stream()
                .filter(name -> System.getProperty(name) != null)
                .forEach(name -> options.add("-D" + name + "=" + System.getProperty(name)));
        return options.toArray(String[]::new);
    }

    private ChildProcess start(String name, JavaCommand java, Class<?> main) throws IOException {
        ChildProcess process =
                ChildProcess.start(name, java.run(main, folder.toString()), Map.of("MALLOC_ARENA_MAX", "4"));
        all.add(process);
        return process;
    }

    /** Sends a command to a process, and returns its answer. */
    static String ask(ChildProcess process, String command) throws IOException, InterruptedException {
        process.send(command);
        return process.awaitReady(TIMEOUT);
    }

    /** Returns why the processes were killed, if they were. */
    Optional<String> shortage() {
        return Optional.ofNullable(shortage);
    }

    private void check() {
        try {
            Optional<String> now = MachineCapacity.read().shortage();
            if (now.isPresent()) {
                shortage = now.get();
                killAll();
            }
        } catch (IOException e) {
            // the next check reads the files again
        }
    }

    private void killAll() {
        all.forEach(ChildProcess::beginKill);
        all.forEach(ChildProcess::close);
    }

    @Override
    public void close() {
        watchdog.shutdownNow();
        killAll();
    }
}
