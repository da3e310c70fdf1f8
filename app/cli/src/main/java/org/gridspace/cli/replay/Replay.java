package org.gridspace.cli.replay;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.cache.SavedFailure;
import org.gridspace.cache.SavedFailure.Key;
import org.gridspace.cache.SavedFailure.Reference;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.ReproducibleJarWriter;
import org.gridspace.code.TaskOutline;
import org.gridspace.code.TaskRebuilder;
import org.gridspace.code.digest.FileDigests;
import org.gridspace.common.JvmArguments;
import org.gridspace.debug.DebuggerRelay;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.travel.JvmOptionListCodec;
import org.jspecify.annotations.Nullable;

/** Prepares and starts the process that runs a saved failure again. Refusals are {@code IllegalArgumentException}s. Confined to one thread. */
public final class Replay implements AutoCloseable {
    private final SavedFailure failure;
    private final FileDigests digests = new FileDigests();
    private final Path scratch = Files.createTempDirectory("gridspace-replay-").toAbsolutePath();
    private final List<Path> classPath = new ArrayList<>();
    private Path jar;

    /** Prepares a replay with the saved code. */
    public Replay(SavedFailure failure) throws IOException {
        this.failure = failure;
        this.jar = failure.jar();
        failure.references(Key.CLASS_PATH).values().forEach(entry -> classPath.add(entry.path()));
    }

    /** Refuses libraries that are not those with which the task has failed. */
    public void requireSameLibraries() throws IOException {
        for (Reference library : failure.references(Key.CLASS_PATH).values()) {
            if (library.hasChanged(digests)) {
                throw new IllegalArgumentException(library.path()
                        + " has changed or is gone since the failure; to use today's program, name it with --code");
            }
        }
    }

    /** Puts other code in front of the saved code. */
    public void useCode(List<URL> places) throws IOException {
        List<Path> now = new ArrayList<>();
        for (URL place : places) {
            Path file = ClassPathResolver.file(place);
            now.add(file != null ? file : copy(place, "code-" + now.size() + ".jar"));
        }
        try (URLClassLoader before =
                loaderOf(Stream.concat(Stream.of(jar), classPath.stream()).toList())) {
            var rebuilder = new TaskRebuilder(TaskOutline.decode(Files.readAllBytes(failure.outline())), before);
            try (URLClassLoader alone = loaderOf(now)) {
                rebuilder.requireProgramIn(alone);
            }
            now.addAll(classPath);
            try (URLClassLoader given = loaderOf(now)) {
                now.add(
                        0,
                        Files.write(
                                scratch.resolve("lambdas.jar"),
                                ReproducibleJarWriter.write(rebuilder.renameLambdas(given))));
            }
            try (URLClassLoader renamed = loaderOf(now)) {
                jar = Files.write(
                        scratch.resolve("task.jar"),
                        ReproducibleJarWriter.write(
                                rebuilder.rebuildJar(ReproducibleJarWriter.read(Files.readAllBytes(jar)), renamed)));
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the saved task does not fit this code: " + e.getMessage() + ". Run the program itself instead", e);
        }
        classPath.clear();
        classPath.addAll(now);
    }

    private Path copy(URL place, String name) throws IOException {
        try (InputStream in = place.openStream()) {
            Files.copy(in, scratch.resolve(name));
        }
        return scratch.resolve(name);
    }

    static URL[] urlsOf(List<Path> entries) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : entries) {
            urls.add(entry.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    private static URLClassLoader loaderOf(List<Path> entries) throws IOException {
        return new URLClassLoader(urlsOf(entries), ClassLoader.getPlatformClassLoader());
    }

    /**
     * Runs the task, and returns the exit code.
     *
     * @param runsBatch whether the elements before the failed one run first
     * @param debugger the relay at which the process waits for a debugger, or null for none
     */
    public int run(boolean runsBatch, boolean hasOtherCode, @Nullable DebuggerRelay debugger)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Os.java(Path.of(System.getProperty("java.home"))).toString()));
        JvmOptionListCodec.in(Files.readAllBytes(jar)).stream()
                .filter(JvmArguments::isTransferable)
                .forEach(command::add);
        if (debugger != null) {
            command.add(debugger.option());
        }
        command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--illegal-native-access=allow"));
        command.addAll(List.of(
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-cp",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> new File(entry).getAbsolutePath())
                        .collect(Collectors.joining(File.pathSeparator)),
                ReplayMain.class.getName()));
        Stream.concat(Stream.of(failure.folder(), runsBatch, hasOtherCode, scratch, jar), classPath.stream())
                .forEach(each -> command.add(each.toString()));
        var directory = new File(failure.description().getOrDefault(Key.DIRECTORY.name(), ""));
        Process process = new ProcessBuilder(command)
                .directory(directory.isDirectory() ? directory : null)
                .inheritIO()
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            process.destroyForcibly();
            close();
        }));
        return process.waitFor();
    }

    @Override
    public void close() {
        TreeDeleter.tryDelete(scratch);
    }
}
